// This code runs in a signal handler after a crash, so it uses only system calls and preallocated memory.
#define _GNU_SOURCE
#include "CCrashReport.h"

#include <fcntl.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <ucontext.h>
#include <unistd.h>

extern const char __executable_start[];

static const char *reports, *known, *log_path;

// A fixed-size text buffer. Text that does not fit is dropped.
struct text {
    size_t length;
    char bytes[1024];
};

static void add(struct text *text, const char *more) {
    while (*more && text->length + 1 < sizeof text->bytes) text->bytes[text->length++] = *more++;
    text->bytes[text->length] = 0;
}

static void add_number(struct text *text, uint64_t number, unsigned base, int width) {
    char digits[24];
    int at = sizeof digits - 1;
    digits[at] = 0;
    do {
        digits[--at] = "0123456789abcdef"[number % base];
        number /= base;
    } while (at > 0 && (--width > 0 || number));
    add(text, digits + at);
}

// Appends the time as `2024-02-29T12:00:00.123456Z`. The C library's date functions take locks, so they
// cannot be used here.
static void add_time(struct text *text) {
    struct timespec now;
    clock_gettime(CLOCK_REALTIME, &now);
    uint64_t seconds = (uint64_t)now.tv_sec;
    // gmtime_r takes a lock, so a signal handler cannot call it.
    // Start years in March, so that the leap day comes last. The calendar repeats every 400 years (an era).
    uint64_t days = seconds / 86400 + 719468, era = days / 146097, day = days % 146097;
    uint64_t year = (day - day / 1460 + day / 36524 - day / 146096) / 365;
    day -= 365 * year + year / 4 - year / 100;
    uint64_t month = (5 * day + 2) / 153;
    day -= (153 * month + 2) / 5;
    month = month < 10 ? month + 3 : month - 9;
    add_number(text, year + era * 400 + (month < 3), 10, 4);
    add(text, "-");
    add_number(text, month, 10, 2);
    add(text, "-");
    add_number(text, day + 1, 10, 2);
    add(text, "T");
    add_number(text, seconds / 3600 % 24, 10, 2);
    add(text, ":");
    add_number(text, seconds / 60 % 60, 10, 2);
    add(text, ":");
    add_number(text, seconds % 60, 10, 2);
    add(text, ".");
    add_number(text, (uint64_t)now.tv_nsec / 1000, 10, 6);
    add(text, "Z");
}

static void add_uuid(struct text *text) {
    uint8_t bytes[16] = {0};
    if (getrandom(bytes, sizeof bytes, GRND_NONBLOCK) < 0) bytes[0] = (uint8_t)getpid();
    bytes[6] = (bytes[6] & 0x0f) | 0x40;
    bytes[8] = (bytes[8] & 0x3f) | 0x80;
    for (int i = 0; i < 16; i++) {
        if (i == 4 || i == 6 || i == 8 || i == 10) add(text, "-");
        add_number(text, bytes[i], 16, 2);
    }
}

static void say(int file, const char *words) {
    size_t length = strlen(words);
    while (length > 0) {
        ssize_t written = write(file, words, length);
        if (written <= 0) return;
        words += written;
        length -= (size_t)written;
    }
}

// Writes a code address in the format of glibc's backtrace_symbols. Pass the offset after the plus sign to
// addr2line.
static void say_frame(int file, uintptr_t address, int is_first) {
    struct text text = {0};
    add(&text, is_first ? "\n        \"" : ",\n        \"");
    uintptr_t start = (uintptr_t)__executable_start;
    // Shared libraries are mapped more than 1 GiB above the program, so a closer address is in the program.
    if (address >= start && address - start < 1u << 30) {
        add(&text, "swift-ceph-mon(+0x");
        add_number(&text, address - start, 16, 1);
        add(&text, ") ");
    }
    add(&text, "[0x");
    add_number(&text, address, 16, 1);
    add(&text, "]\"");
    say(file, text.bytes);
}

// Writes a backtrace by following frame pointers. They can be invalid in code compiled without them, so each
// is read through a system call, which returns an error instead of faulting.
static void say_frames(int file, const ucontext_t *context) {
#if defined(__x86_64__)
    uintptr_t place = (uintptr_t)context->uc_mcontext.gregs[REG_RIP];
    uintptr_t frame = (uintptr_t)context->uc_mcontext.gregs[REG_RBP];
#elif defined(__aarch64__)
    uintptr_t place = context->uc_mcontext.pc, frame = context->uc_mcontext.regs[29];
#else
    uintptr_t place = 0, frame = 0;
#endif
    for (int count = 0; count < 64 && place; count++) {
        say_frame(file, place, count == 0);
        uintptr_t next[2];
        struct iovec own = {next, sizeof next}, there = {(void *)frame, sizeof next};
        if (!frame || frame % sizeof frame) break;
        if (process_vm_readv(getpid(), &own, 1, &there, 1, 0) != sizeof next || next[0] <= frame) break;
        frame = next[0];
        place = next[1];
    }
}

static void say_report(const char *id, const char *timestamp, const char *path, const ucontext_t *context) {
    int file = open(path, O_CREAT | O_WRONLY | O_CLOEXEC, 0600);
    if (file < 0) return;
    say(file, "{\n    \"crash_id\": \"");
    say(file, id);
    say(file, "\",\n    \"timestamp\": \"");
    say(file, timestamp);
    say(file, "\",\n");
    say(file, known);
    say(file, "    \"backtrace\": [");
    say_frames(file, context);
    say(file, "\n    ]\n}\n");
    fsync(file);
    close(file);
}

static void report(const ucontext_t *context) {
    struct text timestamp = {0}, id = {0}, path = {0};
    add_time(&timestamp);
    add(&id, timestamp.bytes);
    add(&id, "_");
    add_uuid(&id);
    add(&path, reports);
    add(&path, "/");
    add(&path, id.bytes);
    if (mkdir(path.bytes, 0700) < 0) return;
    size_t folder = path.length;
    add(&path, "/meta");
    say_report(id.bytes, timestamp.bytes, path.bytes, context);
    path.length = folder;
    add(&path, "/done");
    int done = open(path.bytes, O_CREAT | O_WRONLY | O_CLOEXEC, 0444);
    if (done >= 0) close(done);
}

static const char *name(int number) {
    switch (number) {
    case SIGSEGV: return "Segmentation fault";
    case SIGABRT: return "Aborted";
    case SIGBUS: return "Bus error";
    case SIGILL: return "Illegal instruction";
    case SIGTRAP: return "Trace/breakpoint trap";
    case SIGFPE: return "Floating point exception";
    case SIGXCPU: return "CPU time limit exceeded";
    case SIGXFSZ: return "File size limit exceeded";
    default: return "Bad system call";
    }
}

static void tell(int number) {
    struct text text = {0};
    add(&text, "*** Caught signal (");
    add(&text, name(number));
    add(&text, ") **\n");
    say(STDERR_FILENO, text.bytes);
    int file = log_path ? open(log_path, O_WRONLY | O_APPEND | O_CLOEXEC) : -1;
    if (file < 0) return;
    say(file, text.bytes);
    close(file);
}

static void handle(int number, siginfo_t *info, void *context) {
    (void)info;
    static _Atomic pid_t reporter;
    pid_t own = (pid_t)syscall(SYS_gettid), nobody = 0;
    if (!atomic_compare_exchange_strong(&reporter, &nobody, own)) {
        // A second crashing thread waits for the first to end the process. If the reporting thread itself
        // crashes again, the process exits here.
        if (nobody != own) for (;;) pause();
    } else {
        tell(number);
        report(context);
    }
    signal(number, SIG_DFL);
    raise(number);
}

void crash_report_install(const char *folder, const char *facts, const char *log) {
    reports = folder;
    known = facts;
    log_path = log;
    struct sigaction action = {.sa_sigaction = handle, .sa_flags = SA_SIGINFO | SA_NODEFER};
    int numbers[] = {SIGSEGV, SIGABRT, SIGBUS, SIGILL, SIGTRAP, SIGFPE, SIGXCPU, SIGXFSZ, SIGSYS};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) sigaction(numbers[i], &action, NULL);
}

void crash_report_allow_core_dumps(void) { prctl(PR_SET_DUMPABLE, 1); }
