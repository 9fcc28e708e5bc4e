#include "CWriteAheadLog.h"

#include <fcntl.h>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <cstdlib>
#include <string_view>
#include <utility>

namespace {

constexpr uint64_t blockSize = 32 << 10;

thread_local uint64_t lastNumber = 0;

/// Only these file systems are known to overwrite in place. Btrfs and ZFS copy on write, so zeros would be extra work.
bool overwritesInPlace(const std::string &path) {
    struct statfs system;
    return statfs(path.c_str(), &system) == 0 && (system.f_type == EXT4_SUPER_MAGIC || system.f_type == XFS_SUPER_MAGIC);
}

}  // namespace

uint64_t write_ahead_log_take_last_number(void) { return std::exchange(lastNumber, 0); }

bool LogEnd::isLog(const std::string &path) {
    constexpr std::string_view suffix = ".log";
    return path.size() > suffix.size() && std::string_view(path).substr(path.size() - suffix.size()) == suffix;
}

LogEnd::LogEnd(const std::string &path)
    : number(strtoull(path.c_str() + path.rfind('/') + 1, nullptr, 10)),
      descriptor(overwritesInPlace(path) ? open(path.c_str(), O_WRONLY | O_CLOEXEC) : -1) {}

LogEnd::~LogEnd() {
    if (descriptor >= 0) close(descriptor);
}

void LogEnd::willAppend(size_t count) {
    std::lock_guard<std::mutex> guard(lock);
    end += count;
    lastNumber = number;
}

void LogEnd::willSync() {
    static const char zeros[blockSize] = {};
    std::lock_guard<std::mutex> guard(lock);
    uint64_t unsynced = end - std::exchange(syncedEnd, end);
    uint64_t restOfBlock = blockSize - end % blockSize;
    // If a second write of this size would not fit, the zeros would probably be written in vain.
    bool isWorthwhile = unsynced > 0 && unsynced <= restOfBlock;
    if (descriptor < 0 || end < paddedEnd || !isWorthwhile) return;
    ssize_t written = pwrite(descriptor, zeros, restOfBlock, static_cast<off_t>(end));
    if (written > 0) paddedEnd = end + static_cast<uint64_t>(written);
}

void LogEnd::trim() {
    std::lock_guard<std::mutex> guard(lock);
    if (end < paddedEnd && ftruncate(descriptor, static_cast<off_t>(end)) == 0) paddedEnd = end;
}
