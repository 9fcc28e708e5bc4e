// LevelDB's C interface cannot replace file access, so this part is C++.
#include "CLevelDBFiles.h"

#include <CWriteAheadLog.h>
#include <fcntl.h>
#include <leveldb/env.h>
#include <leveldb/options.h>
#include <sys/resource.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>
#include <vector>

using leveldb::Slice;
using leveldb::Status;

namespace {

Status systemError(const std::string &path) { return Status::IOError(path, strerror(errno)); }

bool hasSuffix(const std::string &path, const std::string &suffix) {
    return path.size() > suffix.size() && path.compare(path.size() - suffix.size(), suffix.size(), suffix) == 0;
}

Status syncDirectory(const std::string &path) {
    int directory = open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) return systemError(path);
    Status status = fsync(directory) == 0 ? Status::OK() : systemError(path);
    close(directory);
    return status;
}

/// The first failed sync of a closed log. No later write may succeed, because it would follow a gap.
class ClosingFailure {
public:
    void record(const Status &status) {
        std::lock_guard<std::mutex> guard(lock);
        if (first.ok()) first = status;
    }

    Status status() {
        std::lock_guard<std::mutex> guard(lock);
        return first;
    }

private:
    std::mutex lock;
    Status first;
};

/// A write-ahead log. LevelDB destroys the old log before it appends to the new one.
class Log final : public leveldb::WritableFile {
public:
    Log(const std::string &path, leveldb::WritableFile *file, ClosingFailure &failure)
        : file(file), end(path), failure(failure) {}

    ~Log() override { failure.record(finish()); }

    Status Append(const Slice &data) override {
        Status status = failure.status();
        if (!status.ok()) return status;
        hasUnsyncedData = true;
        end.willAppend(data.size());
        return file->Append(data);
    }

    Status Flush() override { return file->Flush(); }

    Status Sync() override {
        hasUnsyncedData = false;
        end.willSync();
        return file->Sync();
    }

    Status Close() override {
        Status status = finish();
        failure.record(status);
        return status.ok() ? file->Close() : status;
    }

private:
    Status finish() {
        Status status = std::exchange(hasUnsyncedData, false) ? file->Sync() : Status::OK();
        end.trim();
        return status;
    }

    std::unique_ptr<leveldb::WritableFile> file;
    LogEnd end;
    ClosingFailure &failure;
    bool hasUnsyncedData = false;
};

/// A table. Like LevelDB's default, tables hold at most a fifth of the process's descriptors; the others are
/// opened for each read.
class Table final : public leveldb::RandomAccessFile {
public:
    Table(std::string path, int descriptor) : path(std::move(path)), held(descriptor) {
        rlimit limit;
        if (getrlimit(RLIMIT_NOFILE, &limit) == 0 && heldCount < limit.rlim_cur / 5) {
            heldCount++;
        } else {
            close(held);
            held = -1;
        }
    }

    ~Table() override {
        if (held < 0) return;
        close(held);
        heldCount--;
    }

    Status Read(uint64_t offset, size_t count, Slice *result, char *scratch) const override {
        int descriptor = held >= 0 ? held : open(path.c_str(), O_RDONLY | O_CLOEXEC);
        if (descriptor < 0) return systemError(path);
        Status status = readAll(descriptor, offset, count, scratch);
        *result = Slice(scratch, status.ok() ? count : 0);
        if (held < 0) close(descriptor);
        return status;
    }

private:
    Status readAll(int descriptor, uint64_t offset, size_t count, char *into) const {
        for (size_t done = 0; done < count;) {
            ssize_t got = pread(descriptor, into + done, count - done, static_cast<off_t>(offset + done));
            if (got == 0) return Status::Corruption(path, "the table is truncated");
            if (got > 0) {
                done += static_cast<size_t>(got);
            } else if (errno != EINTR) {
                // RocksDB's words, so that a failed read differs from a failed write in the same way for both engines.
                return systemError("While pread " + path);
            }
        }
        return Status::OK();
    }

    static std::atomic<rlim_t> heldCount;
    const std::string path;
    int held;
};

std::atomic<rlim_t> Table::heldCount{0};

/// The flushes and compactions of one instance. LevelDB schedules the next call only when the previous one has ended.
class BackgroundWork {
public:
    void schedule(void (*function)(void *), void *argument) {
        // The call outlives the database by a moment, so it shares the mutex.
        auto call = new Call([function, argument, running = running] {
            std::lock_guard<std::mutex> guard(*running);
            function(argument);
        });
        std::lock_guard<std::mutex> guard(lock);
        if (isPaused) {
            held = call;
        } else {
            start(call);
        }
    }

    void pause() {
        std::lock_guard<std::mutex> guard(lock);
        isPaused = true;
    }

    void resume() {
        std::lock_guard<std::mutex> guard(lock);
        isPaused = false;
        if (held) start(std::exchange(held, nullptr));
    }

    void waitForRunningCall() { std::lock_guard<std::mutex> guard(*running); }

private:
    using Call = std::function<void()>;

    static void start(Call *call) {
        leveldb::Env::Default()->Schedule([](void *call) { (*std::unique_ptr<Call>(static_cast<Call *>(call)))(); }, call);
    }

    const std::shared_ptr<std::mutex> running = std::make_shared<std::mutex>();
    std::mutex lock;
    bool isPaused = false;
    Call *held = nullptr;
};

}  // namespace

struct leveldb_files final : leveldb::EnvWrapper {
    explicit leveldb_files(const char *directory) : EnvWrapper(leveldb::Env::Default()), directory(directory) {}

    Status NewWritableFile(const std::string &path, leveldb::WritableFile **result) override {
        *result = nullptr;
        if (isRetired) return Status::IOError(path, "this instance of the database no longer writes");
        Status status = target()->NewWritableFile(path, result);
        if (!status.ok() || !LogEnd::isLog(path)) return status;
        auto log = std::make_unique<Log>(path, *result, failure);
        status = syncDirectory(directory);
        *result = status.ok() ? log.release() : nullptr;
        return status;
    }

    Status NewRandomAccessFile(const std::string &path, leveldb::RandomAccessFile **result) override {
        *result = nullptr;
        int descriptor = open(path.c_str(), O_RDONLY | O_CLOEXEC);
        if (descriptor < 0) {
            return errno == ENOENT ? Status::Corruption(path, "the table is missing") : systemError(path);
        }
        *result = new Table(path, descriptor);
        return Status::OK();
    }

    // LevelDB deletes the old MANIFEST soon after it renames CURRENT. A failure here is not returned: LevelDB
    // would delete the new MANIFEST, which CURRENT already names.
    Status RenameFile(const std::string &from, const std::string &to) override {
        Status status = target()->RenameFile(from, to);
        if (status.ok()) failure.record(syncDirectory(directory));
        return status;
    }

    // A predecessor's cursors may still read tables that the MANIFEST no longer lists.
    Status RemoveFile(const std::string &path) override {
        if (isRetired) return Status::OK();
        bool isTable = hasSuffix(path, ".ldb") || hasSuffix(path, ".sst");
        if (!isTable || !hasOpenPredecessor()) return target()->RemoveFile(path);
        // An instance that compacts asks again after its next compaction.
        if (isPaused) obsoleteTables.push_back(path);
        return Status::OK();
    }

    // A paused instance creates no table after it has opened, so none of these names is in use again.
    void removeObsoleteTables() {
        if (hasOpenPredecessor()) return;
        for (const auto &path : std::exchange(obsoleteTables, {})) target()->RemoveFile(path);
    }

    Status LockFile(const std::string &path, leveldb::FileLock **result) override {
        if (!lock) {
            Status status = target()->LockFile(path, result);
            if (!status.ok()) return status;
            lock.reset(*result, [](leveldb::FileLock *held) { leveldb::Env::Default()->UnlockFile(held); });
        }
        *result = lock.get();
        return Status::OK();
    }

    Status UnlockFile(leveldb::FileLock *) override {
        lock.reset();
        return Status::OK();
    }

    void Schedule(void (*function)(void *), void *argument) override { background.schedule(function, argument); }

    // LevelDB sleeps only to let a compaction catch up with the writes.
    void SleepForMicroseconds(int micros) override {
        if (!isPaused) target()->SleepForMicroseconds(micros);
    }

    void succeed(leveldb_files &predecessor, bool pauses) {
        predecessor.isRetired = true;
        predecessor.background.waitForRunningCall();
        lock = predecessor.lock;
        isPaused = pauses;
        if (pauses) background.pause();
    }

    // LevelDB's destructor waits for the scheduled call. If that begins a compaction first, it fails at its first output.
    void prepareToClose() {
        if (isPaused) isRetired = true;
        background.resume();
    }

private:
    bool hasOpenPredecessor() const { return lock.use_count() > 1; }

    const std::string directory;
    ClosingFailure failure;
    BackgroundWork background;
    /// The directory's lock, which all instances of the database share.
    std::shared_ptr<leveldb::FileLock> lock;
    std::vector<std::string> obsoleteTables;
    bool isPaused = false;
    std::atomic<bool> isRetired{false};
};

leveldb_files *leveldb_files_install(void *options, const char *directory) {
    auto files = new leveldb_files(directory);
    // A leveldb_options_t is a struct whose only member is the leveldb::Options (db/c.cc).
    static_cast<leveldb::Options *>(options)->env = files;
    return files;
}

void leveldb_files_succeed(leveldb_files *files, leveldb_files *predecessor, bool isPaused) {
    files->succeed(*predecessor, isPaused);
}

void leveldb_files_remove_obsolete_tables(leveldb_files *files) { files->removeObsoleteTables(); }

void leveldb_files_prepare_to_close(leveldb_files *files) { files->prepareToClose(); }

void leveldb_files_destroy(leveldb_files *files) { delete files; }
