// RocksDB's C interface can neither delete a single backup nor open the backups read-only, so this part is C++.
#include "CRocksDBFiles.h"

#include <rocksdb/utilities/backup_engine.h>

#include <cstring>
#include <memory>
#include <vector>

using namespace rocksdb;

namespace {

/// Opens the directory, and runs `body` on its engine.
template <typename Engine, typename Body> char *withEngine(const char *directory, Body body) {
    BackupEngineOptions options(directory);
    // A log is padded, so its size does not show how far it is written. The flush before a backup moves its data into a table.
    options.backup_log_files = false;
    Engine *opened = nullptr;
    Status status = Engine::Open(options, Env::Default(), &opened);
    std::unique_ptr<Engine> engine(opened);
    if (status.ok()) status = body(*engine);
    return status.ok() ? nullptr : strdup(status.ToString().c_str());
}

} // namespace

char *rocksdb_backups_add(const char *directory, void *database, const char *note, uint32_t *number) {
    return withEngine<BackupEngine>(directory, [&](BackupEngine &engine) -> Status {
        CreateBackupOptions options;
        options.flush_before_backup = true;
        // A rocksdb_t is a struct whose only member points to the rocksdb::DB (db/c.cc).
        return engine.CreateNewBackupWithMetadata(options, *static_cast<DB **>(database), note, number);
    });
}

char *rocksdb_backups_remove(const char *directory, const uint32_t *numbers, size_t count) {
    return withEngine<BackupEngine>(directory, [&](BackupEngine &engine) -> Status {
        std::vector<BackupID> doomed;
        engine.GetCorruptedBackups(&doomed);
        doomed.insert(doomed.end(), numbers, numbers + count);
        for (BackupID number : doomed) {
            Status status = engine.DeleteBackup(number);
            if (!status.ok() && !status.IsNotFound()) return status;
        }
        return Status::OK();
    });
}

char *rocksdb_backups_restore(const char *directory, uint32_t number, const char *database) {
    return withEngine<BackupEngineReadOnly>(directory, [&](BackupEngineReadOnly &engine) -> Status {
        return engine.RestoreDBFromBackup(number, database, database);
    });
}
