// franz-go 1.16 is the last release for Go 1.19, which Debian 12 has.
// The admin program needs the newer kmsg, which has the endpoints of KIP-951.
module clients

go 1.19

require (
	github.com/twmb/franz-go v1.16.1
	github.com/twmb/franz-go/pkg/kmsg v1.8.0
)

require (
	github.com/klauspost/compress v1.17.4 // indirect
	github.com/pierrec/lz4/v4 v4.1.19 // indirect
	golang.org/x/crypto v0.17.0 // indirect
)
