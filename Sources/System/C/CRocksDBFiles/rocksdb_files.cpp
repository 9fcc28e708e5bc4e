// RocksDB's C interface has neither file systems nor event listeners, so this part is C++.
#include "CRocksDBFiles.h"

#include <CWriteAheadLog.h>

// RocksDB 8 has moved the class Cache from cache.h to advanced_cache.h.
#if __has_include(<rocksdb/advanced_cache.h>)
#include <rocksdb/advanced_cache.h>
#endif
#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/file_system.h>
#include <rocksdb/listener.h>
#include <rocksdb/table.h>
#include <rocksdb/version.h>

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <mutex>
#include <thread>
#include <utility>

using namespace rocksdb;

namespace {

/// Decides whether a compaction may write more.
class Guard {
public:
    explicit Guard(rocksdb_files_disk disk) : disk(disk) {}

    /// Returns how many bytes may be written before the next call; 0 if fewer than `needed` are available.
    uint64_t grant(uint64_t needed) {
        // RocksDB repeats a failed compaction every second, and each attempt would rewrite all the free space.
        if (Clock::now() < retryAt.load()) return 0;
        uint64_t available = disk.available(disk.context);
        if (available >= needed) return std::max(needed, std::min<uint64_t>(available, 1 << 20));
        retryAt = Clock::now() + std::chrono::minutes(1);
        disk.refused(disk.context);
        return 0;
    }

    void allowRetry() { retryAt = Clock::time_point(); }

private:
    using Clock = std::chrono::steady_clock;

    const rocksdb_files_disk disk;
    std::atomic<Clock::time_point> retryAt{};
};

/// A table that a compaction writes.
class Output final : public FSWritableFileOwnerWrapper {
public:
    Output(std::unique_ptr<FSWritableFile> file, Guard &guard) : FSWritableFileOwnerWrapper(std::move(file)), guard(guard) {}

    IOStatus Append(const Slice &data, const IOOptions &options, IODebugContext *debug) override {
        if (granted < data.size()) granted = guard.grant(data.size());
        if (granted < data.size()) return IOStatus::NoSpace("the remaining space is kept for commits");
        granted -= data.size();
        return target()->Append(data, options, debug);
    }

    IOStatus Append(
        const Slice &data, const IOOptions &options, const DataVerificationInfo &, IODebugContext *debug) override {
        return Append(data, options, debug);
    }

    // RocksDB would allocate the whole table at once.
    void SetPreallocationBlockSize(size_t) override {}

private:
    Guard &guard;
    uint64_t granted = 0;
};

/// A write-ahead log. RocksDB itself truncates it to its records when it closes it.
class Log final : public FSWritableFileOwnerWrapper {
public:
    Log(const std::string &path, std::unique_ptr<FSWritableFile> file) : FSWritableFileOwnerWrapper(std::move(file)), end(path) {}

    IOStatus Append(const Slice &data, const IOOptions &options, IODebugContext *debug) override {
        end.willAppend(data.size());
        return target()->Append(data, options, debug);
    }

    IOStatus Append(
        const Slice &data, const IOOptions &options, const DataVerificationInfo &, IODebugContext *debug) override {
        return Append(data, options, debug);
    }

    IOStatus Sync(const IOOptions &options, IODebugContext *debug) override {
        end.willSync();
        return target()->Sync(options, debug);
    }

private:
    LogEnd end;
};

/// RocksDB's info log, which drops lines on a full disk. Debian's RocksDB aborts at the next line after a failed one.
class InfoLog final : public FSWritableFileOwnerWrapper {
public:
    using FSWritableFileOwnerWrapper::FSWritableFileOwnerWrapper;

    IOStatus Append(const Slice &data, const IOOptions &options, IODebugContext *debug) override {
        target()->Append(data, options, debug).PermitUncheckedError();
        return IOStatus::OK();
    }

    IOStatus Append(
        const Slice &data, const IOOptions &options, const DataVerificationInfo &, IODebugContext *debug) override {
        return Append(data, options, debug);
    }
};

/// The purpose of the next file that this thread creates. RocksDB announces it, but does not pass it along.
enum class Purpose { other, compaction, infoLog };
thread_local Purpose nextFile = Purpose::other;

/// Turns automatic compactions off once one has met an unreadable block. RocksDB would repeat that compaction every
/// second, and stop the writes when too many tables wait for it.
class Brake {
public:
    explicit Brake(bool isOffByOption) : isOffByOption(isOffByOption) {}

    void noteUnreadable(const Status &error) {
        std::lock_guard<std::mutex> guard(lock);
        if (cause.empty() || error.IsCorruption()) cause = error.ToString();
        isWanted = true;
        applyIfDue();
    }

    char *takeCause() {
        std::lock_guard<std::mutex> guard(lock);
        return cause.empty() ? nullptr : strdup(std::exchange(cause, "").c_str());
    }

    void release() {
        std::lock_guard<std::mutex> guard(lock);
        // Another compaction may have failed meanwhile.
        isWanted = !cause.empty();
        applyIfDue();
    }

    void attach(DB *opened) {
        std::lock_guard<std::mutex> guard(lock);
        database = opened;
        applyIfDue();
    }

    void detach() {
        attach(nullptr);
        if (applying.joinable()) applying.join();
    }

private:
    // SetOptions waits for a stopped write, which only the end of a compaction wakes. So it needs a thread of its own.
    void applyIfDue() {
        if (!database || isOffByOption || isWanted == isApplied) return;
        isApplied = isWanted;
        applying = std::thread([database = database, isOn = isWanted, previous = std::move(applying)]() mutable {
            if (previous.joinable()) previous.join();
            database->SetOptions({{"disable_auto_compactions", isOn ? "true" : "false"}}).PermitUncheckedError();
        });
    }

    const bool isOffByOption;
    std::mutex lock;
    std::string cause;
    DB *database = nullptr;
    bool isWanted = false;
    bool isApplied = false;
    std::thread applying;
};

class Listener final : public EventListener {
public:
    explicit Listener(Brake &brake) : brake(brake) {}

    void OnTableFileCreationStarted(const TableFileCreationBriefInfo &info) override {
        nextFile = info.reason == TableFileCreationReason::kCompaction ? Purpose::compaction : Purpose::other;
    }

    // A compaction that fails before it writes to the MANIFEST has changed nothing. RocksDB would still refuse writes.
    void OnBackgroundError(BackgroundErrorReason reason, Status *error) override {
        if (reason != BackgroundErrorReason::kCompaction) return;
        bool isUnreadable = error->IsCorruption() || isBadSector(error->ToString());
        if (isUnreadable) brake.noteUnreadable(*error);
        if (isUnreadable || error->IsNoSpace()) *error = Status::OK();
    }

private:
    static bool isBadSector(const std::string &error) {
        return error.find("While pread") != std::string::npos && error.find(strerror(EIO)) != std::string::npos;
    }

    Brake &brake;
};

/// Empties the block cache when a table is deleted.
///
/// RocksDB keeps the blocks of deleted tables until the cache is full, and cannot drop those of one table. A monitor's trims
/// replace its tables all the time, so the cache would fill with blocks that nothing can read.
class CacheCleaner final : public EventListener {
public:
    explicit CacheCleaner(std::shared_ptr<Cache> cache) : cache(std::move(cache)) {}

    // The header forbids this call during reads, but LRUCache locks each shard and frees only the blocks that no read uses.
    // That holds from RocksDB 7.8 to 11; check it again for a newer version.
    void OnTableFileDeleted(const TableFileDeletionInfo &) override { cache->EraseUnRefEntries(); }

private:
    const std::shared_ptr<Cache> cache;
};

class Files final : public FileSystemWrapper {
public:
    explicit Files(Guard &guard) : FileSystemWrapper(FileSystem::Default()), guard(guard) {}

    const char *Name() const override { return "swift-ceph-mon"; }

    IOStatus NewWritableFile(
        const std::string &path, const FileOptions &options, std::unique_ptr<FSWritableFile> *result,
        IODebugContext *debug) override {
        Purpose purpose = std::exchange(nextFile, Purpose::other);
        IOStatus status = target()->NewWritableFile(path, options, result, debug);
        if (!status.ok()) return status;
        if (purpose == Purpose::compaction) *result = std::make_unique<Output>(std::move(*result), guard);
        if (purpose == Purpose::infoLog) *result = std::make_unique<InfoLog>(std::move(*result));
        if (LogEnd::isLog(path)) *result = std::make_unique<Log>(path, std::move(*result));
        return status;
    }

    // With `recycle_log_file_num`, a new log replaces the contents of an old one.
    IOStatus ReuseWritableFile(
        const std::string &path, const std::string &oldPath, const FileOptions &options,
        std::unique_ptr<FSWritableFile> *result, IODebugContext *debug) override {
        IOStatus status = target()->ReuseWritableFile(path, oldPath, options, result, debug);
        if (status.ok()) *result = std::make_unique<Log>(path, std::move(*result));
        return status;
    }

    // RocksDB links a table only to move it into the database, and tolerates that the old name is gone. exFAT has no hard links.
    IOStatus LinkFile(const std::string &from, const std::string &to, const IOOptions &options, IODebugContext *debug) override {
        return target()->RenameFile(from, to, options, debug);
    }

    IOStatus NewLogger(
        const std::string &path, const IOOptions &options, std::shared_ptr<Logger> *result, IODebugContext *debug) override {
        nextFile = Purpose::infoLog;
        return FileSystem::NewLogger(path, options, result, debug);
    }

private:
    Guard &guard;
};

}  // namespace

int rocksdb_library_major(void) { return ROCKSDB_MAJOR; }

int rocksdb_library_minor(void) { return ROCKSDB_MINOR; }

struct rocksdb_files {
    rocksdb_files(rocksdb_files_disk disk, const Options &options)
        : guard(disk), brake(options.disable_auto_compactions), env(NewCompositeEnv(std::make_shared<Files>(guard))) {}

    Guard guard;
    Brake brake;
    const std::unique_ptr<Env> env;
};

rocksdb_files *rocksdb_files_install(void *options, rocksdb_files_disk disk) {
    // A rocksdb_options_t is a struct whose only member is the rocksdb::Options (db/c.cc).
    auto native = static_cast<Options *>(options);
    auto files = new rocksdb_files(disk, *native);
    native->env = files->env.get();
    native->listeners.push_back(std::make_shared<Listener>(files->brake));
    auto table = native->table_factory ? native->table_factory->GetOptions<BlockBasedTableOptions>() : nullptr;
    if (table && table->block_cache) native->listeners.push_back(std::make_shared<CacheCleaner>(table->block_cache));
    return files;
}

// A rocksdb_t is a struct whose only member points to the rocksdb::DB.
static DB *nativeDatabase(void *database) { return *static_cast<DB **>(database); }

void rocksdb_files_opened(rocksdb_files *files, void *database) { files->brake.attach(nativeDatabase(database)); }

void rocksdb_files_prepare_to_close(rocksdb_files *files) { files->brake.detach(); }

char *rocksdb_files_take_compaction_fault(rocksdb_files *files) { return files->brake.takeCause(); }

void rocksdb_files_resume_compactions(rocksdb_files *files) { files->brake.release(); }

void rocksdb_files_destroy(rocksdb_files *files) { delete files; }

char *rocksdb_files_compact(
    rocksdb_files *files, void *database, const char *from, size_t fromCount, const char *to, size_t toCount,
    bool rewritesLastLevel) {
    files->guard.allowRetry();
    Slice first(from, fromCount), last(to, toCount);
    CompactRangeOptions options;
    // RocksDB would first wait until its own compactions have caught up, which they never do without space.
    options.allow_write_stall = true;
    if (rewritesLastLevel) options.bottommost_level_compaction = BottommostLevelCompaction::kForceOptimized;
    Status status = nativeDatabase(database)->CompactRange(options, from ? &first : nullptr, to ? &last : nullptr);
    return status.ok() ? nullptr : strdup(status.ToString().c_str());
}
