#pragma once

#include <stdbool.h>

#ifdef __cplusplus
extern "C" {
#endif

/// File access for one LevelDB database, with the guarantees that LevelDB's default lacks:
///
/// - A log is synced before the next log receives a record, so a synced write covers all earlier writes.
/// - The names of new logs and of a new CURRENT are synced.
/// - A missing table is an error. LevelDB's default reports the keys of such a table as absent.
/// - Tables are read with `pread`, so a bad sector is an error. With `mmap`, the process would get SIGBUS.
typedef struct leveldb_files leveldb_files;

/// Makes the database in `directory` use this file access. `options` is a `leveldb_options_t`.
leveldb_files *leveldb_files_install(void *options, const char *directory);

/// Prepares to open a database that is open already. The predecessor keeps the lock and stays readable, but changes no more
/// files. It must have failed, or be paused. A paused instance neither flushes nor compacts.
void leveldb_files_succeed(leveldb_files *files, leveldb_files *predecessor, bool isPaused);

/// Removes the tables that a paused instance has found obsolete when it opened, unless a predecessor is still open.
void leveldb_files_remove_obsolete_tables(leveldb_files *files);

/// Call this right before the database is closed.
void leveldb_files_prepare_to_close(leveldb_files *files);

/// Call this only after the database is closed.
void leveldb_files_destroy(leveldb_files *files);

#ifdef __cplusplus
}
#endif
