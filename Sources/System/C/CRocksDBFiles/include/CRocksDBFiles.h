#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/// The major and the minor version of the RocksDB library.
int rocksdb_library_major(void);
int rocksdb_library_minor(void);

/// File access for one RocksDB database that keeps compactions from filling the disk.
///
/// RocksDB checks the free space only after a write has failed, and by then a commit may have failed too. Here a
/// compaction, requested or automatic, fails as soon as its output would take space that commits need. RocksDB then deletes
/// that output, and writes continue.
typedef struct rocksdb_files rocksdb_files;

/// The database's view of its disk. RocksDB calls both functions from its own threads.
typedef struct {
    void *context;
    /// The bytes that compactions may still write.
    uint64_t (*available)(void *context);
    /// Reports that a compaction has stopped for lack of space.
    void (*refused)(void *context);
} rocksdb_files_disk;

/// Makes a database use this file access, and empty its block cache whenever it deletes a table.
/// `options` is a `rocksdb_options_t`.
rocksdb_files *rocksdb_files_install(void *options, rocksdb_files_disk disk);

/// Call this once the database is open. `database` is a `rocksdb_t`.
void rocksdb_files_opened(rocksdb_files *files, void *database);

/// Call this right before the database is closed.
void rocksdb_files_prepare_to_close(rocksdb_files *files);

/// Returns null, or the error of a compaction that has met an unreadable block since the last call. The caller frees the text.
/// After such an error writes continue, and RocksDB starts no compaction by itself.
char *rocksdb_files_take_compaction_fault(rocksdb_files *files);

/// Lets RocksDB start compactions again.
void rocksdb_files_resume_compactions(rocksdb_files *files);

/// Call this only after the database is closed.
void rocksdb_files_destroy(rocksdb_files *files);

/// Like `rocksdb_compact_range`, which drops the result. `database` is a `rocksdb_t`.
/// Returns null, or an error message that the caller frees.
char *rocksdb_files_compact(
    rocksdb_files *files, void *database, const char *from, size_t fromCount, const char *to, size_t toCount,
    bool rewritesLastLevel);

/// Writes ascending keys as tables in the directory of an empty database.
typedef struct rocksdb_tables rocksdb_tables;

/// `database` is a `rocksdb_t`, which must outlive the result. Each table is called `name`, followed by a number.
rocksdb_tables *rocksdb_tables_create(void *database, const char *name);

void rocksdb_tables_destroy(rocksdb_tables *tables);

/// Returns null, or an error message that the caller frees.
char *rocksdb_tables_put(rocksdb_tables *tables, const char *key, size_t keySize, const char *value, size_t valueSize);

/// Moves the tables whose names begin with `name` into the database. Returns null, or an error message that the caller frees.
char *rocksdb_ingest_tables(void *database, const char *name);

/// Completes and syncs the last table. Returns null, or an error message that the caller frees.
char *rocksdb_tables_finish(rocksdb_tables *tables);

/// Adds a backup of an open `rocksdb_t` to a directory of RocksDB's backup engine, and sets `number` to its id.
/// Returns null, or an error message that the caller frees.
char *rocksdb_backups_add(const char *directory, void *database, const char *note, uint32_t *number);

/// Deletes these backups, and those that the engine cannot open. Returns null, or an error message that the caller frees.
char *rocksdb_backups_remove(const char *directory, const uint32_t *numbers, size_t count);

/// Copies a backup into a new database directory. Returns null, or an error message that the caller frees.
char *rocksdb_backups_restore(const char *directory, uint32_t number, const char *database);

#ifdef __cplusplus
}
#endif
