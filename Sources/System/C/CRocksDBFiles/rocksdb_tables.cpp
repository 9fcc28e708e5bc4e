// RocksDB's C interface cannot write a table that names its column family, so this part is C++.
#include "CRocksDBFiles.h"

#include <rocksdb/db.h>
#include <rocksdb/sst_file_writer.h>
#include <rocksdb/write_batch.h>

#include <cstring>
#include <memory>
#include <string>
#include <vector>

using namespace rocksdb;

struct rocksdb_tables final : WriteBatch::Handler {
    explicit rocksdb_tables(DB *database) : database(database), options(database->GetOptions()) {}

    Status PutCF(uint32_t, const Slice &key, const Slice &value) override {
        Status status = writer ? Status::OK() : begin();
        if (status.ok()) status = writer->Put(key, value);
        return status.ok() && writer->FileSize() >= options.target_file_size_base ? end() : status;
    }

    /// Moves all tables to the database's last level. One record of the MANIFEST lists them, so that a truncated MANIFEST cannot
    /// look like that of a smaller store.
    Status finish() {
        Status status = end();
        IngestExternalFileOptions ingestion;
        ingestion.move_files = true;
        // The entries keep the sequence number 0. RocksDB's repair drops a table that has been given another.
        ingestion.allow_global_seqno = false;
        ingestion.write_global_seqno = false;
        return status.ok() && !paths.empty() ? database->IngestExternalFile(paths, ingestion) : status;
    }

private:
    Status begin() {
        EnvOptions files;
        // The disk then works during the compression, and not only in the sync after it.
        files.bytes_per_sync = 1 << 20;
        const bool dropsCachedPages = false;
        // RocksDB's repair also drops a table that does not name its column family.
        writer = std::make_unique<SstFileWriter>(files, options, database->DefaultColumnFamily(), dropsCachedPages);
        paths.push_back(database->GetName() + "/table-" + std::to_string(paths.size()));
        return writer->Open(paths.back());
    }

    /// Completes and syncs the current table.
    Status end() {
        Status status = writer ? writer->Finish() : Status::OK();
        writer.reset();
        return status;
    }

    DB *const database;
    const Options options;
    std::unique_ptr<SstFileWriter> writer;
    std::vector<std::string> paths;
};

static char *message(const Status &status) { return status.ok() ? nullptr : strdup(status.ToString().c_str()); }

// A rocksdb_t is a struct whose only member points to the rocksdb::DB (db/c.cc).
rocksdb_tables *rocksdb_tables_create(void *database) { return new rocksdb_tables(*static_cast<DB **>(database)); }

void rocksdb_tables_destroy(rocksdb_tables *tables) { delete tables; }

// A rocksdb_writebatch_t is a struct whose only member is the rocksdb::WriteBatch.
char *rocksdb_tables_add(rocksdb_tables *tables, void *batch) { return message(static_cast<WriteBatch *>(batch)->Iterate(tables)); }

char *rocksdb_tables_finish(rocksdb_tables *tables) { return message(tables->finish()); }
