// RocksDB's C interface cannot write a table that names its column family, so this part is C++.
#include "CRocksDBFiles.h"

#include <rocksdb/db.h>
#include <rocksdb/sst_file_writer.h>

#include <cstring>
#include <memory>
#include <string>
#include <vector>

using namespace rocksdb;

struct rocksdb_tables final {
    rocksdb_tables(DB *database, const char *name) : database(database), options(database->GetOptions()), name(name) {}

    Status put(const Slice &key, const Slice &value) {
        Status status = writer ? Status::OK() : begin();
        if (status.ok()) status = writer->Put(key, value);
        return status.ok() && writer->FileSize() >= options.target_file_size_base ? end() : status;
    }

    /// Completes and syncs the current table.
    Status end() {
        Status status = writer ? writer->Finish() : Status::OK();
        writer.reset();
        return status;
    }

private:
    Status begin() {
        EnvOptions files;
        // The disk then works during the compression, and not only in the sync after it.
        files.bytes_per_sync = 1 << 20;
        const bool dropsCachedPages = false;
        // RocksDB's repair drops a table that does not name its column family.
        writer = std::make_unique<SstFileWriter>(files, options, database->DefaultColumnFamily(), dropsCachedPages);
        return writer->Open(database->GetName() + "/" + name + std::to_string(count++));
    }

    DB *const database;
    const Options options;
    const std::string name;
    std::unique_ptr<SstFileWriter> writer;
    size_t count = 0;
};

/// Moves all tables to the database's last level. One record of the MANIFEST lists them, so that a truncated MANIFEST cannot
/// look like that of a smaller store.
static Status ingest(DB *database, const Slice &name) {
    std::vector<std::string> files, paths;
    Status status = database->GetEnv()->GetChildren(database->GetName(), &files);
    for (const std::string &file : files) {
        if (Slice(file).starts_with(name)) paths.push_back(database->GetName() + "/" + file);
    }
    IngestExternalFileOptions ingestion;
    ingestion.move_files = true;
    // The entries keep the sequence number 0. RocksDB's repair drops a table that has been given another.
    ingestion.allow_global_seqno = false;
    ingestion.write_global_seqno = false;
    return status.ok() && !paths.empty() ? database->IngestExternalFile(paths, ingestion) : status;
}

static char *message(const Status &status) { return status.ok() ? nullptr : strdup(status.ToString().c_str()); }

// A rocksdb_t is a struct whose only member points to the rocksdb::DB (db/c.cc).
static DB *unwrapped(void *database) { return *static_cast<DB **>(database); }

rocksdb_tables *rocksdb_tables_create(void *database, const char *name) { return new rocksdb_tables(unwrapped(database), name); }

void rocksdb_tables_destroy(rocksdb_tables *tables) { delete tables; }

char *rocksdb_tables_put(rocksdb_tables *tables, const char *key, size_t keySize, const char *value, size_t valueSize) {
    return message(tables->put(Slice(key, keySize), Slice(value, valueSize)));
}

char *rocksdb_tables_finish(rocksdb_tables *tables) { return message(tables->end()); }

char *rocksdb_ingest_tables(void *database, const char *name) { return message(ingest(unwrapped(database), name)); }
