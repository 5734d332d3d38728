/* SPDX-License-Identifier: MIT */
/* The C interface of kparse. Link with -lkparse_c. See docs/library/README.md and samples/code/c_interface.c.
 *
 * Results. Most functions return a kparse_result, which the caller frees. It has a status, an error message, warnings
 * and data. No function prints, exits or lets an exception escape. An object that a function makes comes through its
 * last parameter, which is set to NULL if there is none.
 *
 * Options. `options` are the words of a command line, such as {"--topic", "orders", NULL}, and mean what they mean to
 * the command that the function names. NULL is an empty list. Options that choose a command's input or output, such as
 * -o, --format and -i, are refused. `paths` is a list of the same form, with files, directories or archives.
 * Options cannot be abbreviated. .kparse.toml and SSLKEYLOGFILE apply, and the JSON is as stable as the command's.
 *
 * Threads. Different objects can be used at the same time; one object by one thread at a time. Arguments need to live
 * only until the call returns.
 *
 * Compatibility. Within one soname, functions and statuses are only added, and structs do not change. */
#ifndef KPARSE_C_H
#define KPARSE_C_H

#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

#ifdef __GNUC__
#define KPARSE_C_API __attribute__((visibility("default")))
#else
#define KPARSE_C_API
#endif

/* The library's version, such as "0.2.0". The text is static. */
KPARSE_C_API const char* kparse_version(void);

/* Results */

typedef enum kparse_status {
  KPARSE_OK = 0,
  KPARSE_BAD_ARGUMENT = 1,     /* An option or the order of calls is wrong. */
  KPARSE_UNREADABLE_INPUT = 2, /* A file is unreadable or damaged. If anything was read, it has a result. */
  KPARSE_BAD_DATA = 3,         /* A message, its JSON or a saved summary is invalid. */
  KPARSE_OUT_OF_MEMORY = 4,
  KPARSE_STOPPED = 5, /* kparse_callbacks.should_stop asked for it. */
  KPARSE_INTERNAL_ERROR = 6
} kparse_status;

/* Never NULL. Its texts live as long as it does. */
typedef struct kparse_result kparse_result;

KPARSE_C_API kparse_status kparse_result_status(const kparse_result* result);
/* The cause, in UTF-8, with one line for each error. Empty with KPARSE_OK. */
KPARSE_C_API const char* kparse_result_error(const kparse_result* result);
/* What was lost, assumed or not understood, in UTF-8. Each line ends with a line feed. */
KPARSE_C_API const char* kparse_result_warnings(const kparse_result* result);
/* The output, followed by a zero byte. `size`, which may be NULL, gets its size without that byte. */
KPARSE_C_API const char* kparse_result_data(const kparse_result* result, size_t* size);
/* Like all functions that free an object, it accepts NULL. */
KPARSE_C_API void kparse_result_free(kparse_result* result);

/* For work that may take long. The pointer to it and each of its functions may be NULL. They are called on the thread
 * that waits for the work. */
typedef struct kparse_callbacks {
  void* user;
  /* Called about every 50 ms, and before each batch of a table. Return nonzero to stop the work. */
  int (*should_stop)(void* user);
  /* Gets the warnings of a table when its end is reached, since reading one has no kparse_result. */
  void (*on_warning)(void* user, const char* message);
  /* Called once, when `user` is no longer needed, also after an error. For a table, that is when it is released. */
  void (*release)(void* user);
} kparse_callbacks;

/* Messages */

/* As `kparse decode --binary`. The data has one line of JSON for each message, with "message", "version", "body" and,
 * if it has one, "header". After KPARSE_BAD_DATA it has what came before the error. */
KPARSE_C_API kparse_result* kparse_decode(const void* bytes, size_t size, const char* const* options);
/* For the unit tests of an encoder: lint's warnings and errors for one request with its size field. The options are
 * --response API with --version N for a response, --records for record batches, and --ignore RULE.
 * With a finding, the status is KPARSE_BAD_DATA and the error has all findings as text for people. The data is a JSON
 * array of them; docs/client-authors.md describes them. */
KPARSE_C_API kparse_result* kparse_check(const void* bytes, size_t size, const char* const* options);
/* Likewise for a request and its response, each with its size field. It also finds a response that does not fit its
 * request. The only option is --ignore RULE. */
KPARSE_C_API kparse_result* kparse_check_exchange(const void* request, size_t request_size, const void* response,
                                                  size_t response_size, const char* const* options);
/* As `kparse encode --raw`. The data is the message's bytes. */
KPARSE_C_API kparse_result* kparse_encode(const char* json, size_t size, const char* const* options);

/* One connection, from the bytes of its two directions. It frames and pairs requests and responses. */
typedef struct kparse_connection kparse_connection;

/* The options are --bytes, --records, --secrets, --max-batch and --max-ratio of `kparse dump`. */
KPARSE_C_API kparse_result* kparse_connection_open(const char* const* options, kparse_connection** connection);
/* Takes the next bytes of one direction, in pieces of any size. `time_ns` is in nanoseconds since 1970. The data has
 * the lines of `kparse dump --format ndjson` for the messages that are now complete; "packet" counts these calls. */
KPARSE_C_API kparse_result* kparse_connection_feed(kparse_connection* connection, int from_client, const void* bytes,
                                                   size_t size, int64_t time_ns);
/* Ends both directions. The data has the remaining lines, such as that of an incomplete message. */
KPARSE_C_API kparse_result* kparse_connection_finish(kparse_connection* connection);
KPARSE_C_API void kparse_connection_free(kparse_connection* connection);

/* Reports */

typedef struct kparse_summary kparse_summary;

/* Analyses captures as `kparse report` does. */
KPARSE_C_API kparse_result* kparse_analyze(const char* const* paths, const char* const* options,
                                           const kparse_callbacks* callbacks, kparse_summary** summary);
/* The data is the report. `format` is "json", "text" or "html". "csv:NAME" gives a table of `kparse report --table`.
 * So does "ndjson:NAME", whose first line only names the columns. */
KPARSE_C_API kparse_result* kparse_summary_render(const kparse_summary* summary, const char* format);
/* Changes the name under which the report shows a capture, or all captures in a directory or archive. */
KPARSE_C_API kparse_result* kparse_summary_rename(kparse_summary* summary, const char* from, const char* to);
KPARSE_C_API void kparse_summary_free(kparse_summary* summary);

/* As `kparse report --separate --format html`. The data is the page, also if some captures could not be read. */
KPARSE_C_API kparse_result* kparse_separate_html(const char* const* paths, const char* const* options,
                                                 const kparse_callbacks* callbacks);

/* As `kparse report --save`. The data is the content of the file. */
KPARSE_C_API kparse_result* kparse_save(const char* const* paths, const char* const* options,
                                        const kparse_callbacks* callbacks);

/* No function here writes a file. Before you write a result to `output`, this applies the command's guard: it gives
 * KPARSE_BAD_ARGUMENT if that would replace a capture, a key, a key store, a key log, a log segment, or a file that the
 * call with these `paths` and `options` reads. `table` is as for kparse_table, or NULL for kparse_analyze and
 * kparse_save. Only NULL lets a saved summary be replaced, so pass "timeline" to protect one from a rendered report.
 * The data is "private" if not everyone can read the files that the call reads, and otherwise empty. */
KPARSE_C_API kparse_result* kparse_check_output(const char* output, const char* table, const char* const* paths,
                                                const char* const* options);

/* Write a result to a new file of mode 0600, and call this before you rename it to `output`. It gives that open file
 * the mode, owner and group that the command would give `output`, so that it is no more readable than its inputs and
 * its content allow. It reads pcapng files once more, to find TLS secrets. The other arguments are as above. The data
 * is "copy" if `output` can keep its owner only if you copy the result into it, and otherwise empty. */
KPARSE_C_API kparse_result* kparse_permit_output(int descriptor, const char* output, const char* table,
                                                 const char* const* paths, const char* const* options);

/* The data is the path of the .kparse.toml that a call would use now, or empty. The warnings name the files that are
 * passed over because they belong to other users. */
KPARSE_C_API kparse_result* kparse_find_config(void);

typedef struct kparse_saved {
  const char* name; /* For error messages. */
  const void* bytes;
  size_t size;
} kparse_saved;

/* As `kparse merge`, whose only options here are --all, --topic-id and --topic-ids. */
KPARSE_C_API kparse_result* kparse_merge(const kparse_saved* saved, size_t count, const char* const* options,
                                         const kparse_callbacks* callbacks, kparse_summary** summary);
/* Finds the captures in `paths`, and the host on which each was made, for --captured-on. The data has a line of JSON
 * for each, with "file", "host" (null if none stands out) and "tcp" (false if it is unreadable or has no TCP). */
KPARSE_C_API kparse_result* kparse_find_hosts(const char* const* paths);

/* Files that you read yourself, such as objects in remote storage */

typedef struct kparse_file kparse_file;

/* Copies up to `size` bytes from `offset` on to `to`, and returns their number: 0 at the end, and -1 after an error.
 * It may be called on any thread. Most reads continue the one before, but some go back to the start or jump. */
typedef int64_t (*kparse_read_at)(void* context, uint64_t offset, void* to, size_t size);

/* `size` is that of the file in bytes, or 0 if it is not known. Returns NULL if `read` is NULL or memory ran out. */
KPARSE_C_API kparse_file* kparse_file_new(uint64_t size, kparse_read_at read, void* context);
/* A path for `paths`, and the name of the file in results. It is valid in this process until the file is freed. */
KPARSE_C_API const char* kparse_file_path(const kparse_file* file);
/* Waits for the reads that have begun. Later ones, as by a table that is still open, fail. NULL is ignored. */
KPARSE_C_API void kparse_file_free(kparse_file* file);

/* Packets */

typedef struct kparse_packet {
  const void* bytes;
  size_t size;
  uint32_t wire_size; /* Before the snapshot length cut it. 0: the same as `size`. */
  uint16_t link_type; /* A LINKTYPE_ number of libpcap, such as 1 for Ethernet. */
  int64_t time_ns;    /* Since 1970. */
} kparse_packet;

/* The packets of capture files, merged by time. */
typedef struct kparse_capture kparse_capture;

KPARSE_C_API kparse_result* kparse_capture_open(const char* const* paths, kparse_capture** capture);
/* Returns 1 and a packet whose bytes live until the next call, or 0 at the end. */
KPARSE_C_API int kparse_capture_next(kparse_capture* capture, kparse_packet* packet);
/* Frees the capture, and says which files were unreadable or damaged. */
KPARSE_C_API kparse_result* kparse_capture_close(kparse_capture* capture);

/* Analyses packets from a source of your own. */
typedef struct kparse_pipeline kparse_pipeline;

/* The options are those of `kparse report`. --from and --to must be absolute times. */
KPARSE_C_API kparse_result* kparse_pipeline_open(const char* const* options, kparse_pipeline** pipeline);
/* Allocates no result unless there is an error or a warning. */
KPARSE_C_API kparse_result* kparse_pipeline_feed(kparse_pipeline* pipeline, const kparse_packet* packet);
/* Closes all connections. Afterwards the pipeline can only be freed. */
KPARSE_C_API kparse_result* kparse_pipeline_finish(kparse_pipeline* pipeline, kparse_summary** summary);
KPARSE_C_API void kparse_pipeline_free(kparse_pipeline* pipeline);

/* Tables. The three structs are defined by https://arrow.apache.org/docs/format/CStreamInterface.html */

#ifndef ARROW_C_DATA_INTERFACE
#define ARROW_C_DATA_INTERFACE

#define ARROW_FLAG_DICTIONARY_ORDERED 1
#define ARROW_FLAG_NULLABLE 2
#define ARROW_FLAG_MAP_KEYS_SORTED 4

struct ArrowSchema {
  const char* format;
  const char* name;
  const char* metadata;
  int64_t flags;
  int64_t n_children;
  struct ArrowSchema** children;
  struct ArrowSchema* dictionary;
  void (*release)(struct ArrowSchema*);
  void* private_data;
};

struct ArrowArray {
  int64_t length;
  int64_t null_count;
  int64_t offset;
  int64_t n_buffers;
  int64_t n_children;
  const void** buffers;
  struct ArrowArray** children;
  struct ArrowArray* dictionary;
  void (*release)(struct ArrowArray*);
  void* private_data;
};

#endif

#ifndef ARROW_C_STREAM_INTERFACE
#define ARROW_C_STREAM_INTERFACE

struct ArrowArrayStream {
  int (*get_schema)(struct ArrowArrayStream*, struct ArrowSchema*);
  int (*get_next)(struct ArrowArrayStream*, struct ArrowArray*);
  const char* (*get_last_error)(struct ArrowArrayStream*);
  void (*release)(struct ArrowArrayStream*);
  void* private_data;
};

#endif

/* `table` is "records" or "frames" with the options of those commands, "findings" with those of `kparse lint`, or
 * "timeline" with those of `kparse report`. See docs/reference/columns.md. After an error, stream->release is NULL.
 *
 * The first get_next starts a thread, which reads at most two batches ahead; release stops it. get_next fails with
 * EINVAL, EIO, ENOMEM or ECANCELED for the statuses above. EIO comes after the rows of the readable files. */
KPARSE_C_API kparse_result* kparse_table(const char* table, const char* const* paths, const char* const* options,
                                         const kparse_callbacks* callbacks, struct ArrowArrayStream* stream);

#ifdef __cplusplus
}
#endif

#endif
