// SPDX-License-Identifier: MIT
// The rskafka client for measure.py. The library has no consumer groups, so it reads the newest record.
use rskafka::client::partition::{Compression, OffsetAt, UnknownTopicHandling};
use rskafka::client::ClientBuilder;
use rskafka::record::Record;

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let args: Vec<String> = std::env::args().collect();
    let client = ClientBuilder::new(vec![args[1].clone()]).build().await?;
    let partition = client.partition_client(&args[2], 0, UnknownTopicHandling::Retry).await?;
    let record = Record {
        key: None,
        value: Some(args[3].clone().into_bytes()),
        headers: Default::default(),
        timestamp: std::time::SystemTime::now().into(),
    };
    partition.produce(vec![record], Compression::NoCompression).await?;
    let end = partition.get_offset(OffsetAt::Latest).await?;
    let (records, _) = partition.fetch_records(end - 1, 1..1_000_000, 1000).await?;
    println!("consumed {}", String::from_utf8(records[0].record.value.clone().unwrap_or_default())?);
    Ok(())
}
