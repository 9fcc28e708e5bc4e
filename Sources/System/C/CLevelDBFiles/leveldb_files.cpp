// LevelDB's C interface cannot replace file access, so this part is C++.
#include "CLevelDBFiles.h"

#include <fcntl.h>
#include <leveldb/env.h>
#include <leveldb/options.h>
#include <sys/resource.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <cstring>
#include <memory>
#include <mutex>

using leveldb::Slice;
using leveldb::Status;

namespace {

Status systemError(const std::string &path) { return Status::IOError(path, strerror(errno)); }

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
    Log(leveldb::WritableFile *file, ClosingFailure &failure) : file(file), failure(failure) {}

    ~Log() override { failure.record(syncRest()); }

    Status Append(const Slice &data) override {
        Status status = failure.status();
        if (!status.ok()) return status;
        hasUnsyncedData = true;
        return file->Append(data);
    }

    Status Flush() override { return file->Flush(); }

    Status Sync() override {
        hasUnsyncedData = false;
        return file->Sync();
    }

    Status Close() override {
        Status status = syncRest();
        failure.record(status);
        return status.ok() ? file->Close() : status;
    }

private:
    Status syncRest() { return hasUnsyncedData ? Sync() : Status::OK(); }

    std::unique_ptr<leveldb::WritableFile> file;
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
                return systemError(path);
            }
        }
        return Status::OK();
    }

    static std::atomic<rlim_t> heldCount;
    const std::string path;
    int held;
};

std::atomic<rlim_t> Table::heldCount{0};

}  // namespace

struct leveldb_files final : leveldb::EnvWrapper {
    explicit leveldb_files(const char *directory) : EnvWrapper(leveldb::Env::Default()), directory(directory) {}

    Status NewWritableFile(const std::string &path, leveldb::WritableFile **result) override {
        Status status = target()->NewWritableFile(path, result);
        bool isLog = path.size() > 4 && path.compare(path.size() - 4, 4, ".log") == 0;
        if (!status.ok() || !isLog) return status;
        auto log = std::make_unique<Log>(*result, failure);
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

private:
    const std::string directory;
    ClosingFailure failure;
};

leveldb_files *leveldb_files_install(void *options, const char *directory) {
    auto files = new leveldb_files(directory);
    // A leveldb_options_t is a struct whose only member is the leveldb::Options (db/c.cc).
    static_cast<leveldb::Options *>(options)->env = files;
    return files;
}

void leveldb_files_destroy(leveldb_files *files) { delete files; }
