# Converts the help of a program's subcommands to Markdown, for tools/dev/command-reference.
#
# In the input, a line "COMMAND: NAME" precedes each help. A help has free text, and sections such as "OPTIONS:". A section
# consists of entries, each of which describes one argument or option. An entry that many subcommands share is printed once.

/^COMMAND: / { commands[++last] = $2; section = ""; next }
/^[A-Z][A-Z ]*:$/ { section = $0; next }
section == "" { sub(/^OVERVIEW: /, ""); text[last] = text[last] $0 "\n"; next }
/^$/ { next }
# The program's own help has these two options.
/^  (--version  |-h, --help  )/ { next }
/^  [^ ]/ { entries[last, ++entryCount[last]] = $0; sections[last, entryCount[last]] = section; next }
{ entries[last, entryCount[last]] = entries[last, entryCount[last]] "\n" $0 }

END {
    if (!last) exit
    printIndex()
    printCommonEntries()
    for (command = 1; command <= last; command++) printCommand(command)
}

function printIndex(    command) {
    print "\nSubcommands:"
    for (command = 1; command <= last; command++)
        printf "[`%s`](#%s-%s)%s\n", commands[command], program, commands[command], command < last ? "," : "."
}

# Arguments of the same name often differ in meaning, so an argument is common only if most subcommands have it.
function isCommon(entry) {
    return entry ~ /^  -/ ? sharers[entry] >= 5 : sharers[entry] > last / 2
}

function printCommonEntries(    command, number, entry, list, isListed) {
    for (command = 1; command <= last; command++) {
        for (number = 1; number <= entryCount[command]; number++) {
            entry = entries[command, number]
            sharers[entry]++
            if (isCommon(entry) && !isListed[entry]++) list = list entry "\n"
        }
    }
    if (list == "") return
    printf "\n### Common options of %s\n\n", program
    print "Several subcommands share these arguments and options. Each subcommand names the ones that it takes after `COMMON`."
    printf "\n```text\n%s```\n", list
}

function printCommand(command,    number, entry, body, heading, common) {
    body = text[command]
    sub(/\n+$/, "\n", body)
    for (number = 1; number <= entryCount[command]; number++) {
        entry = entries[command, number]
        if (isCommon(entry)) {
            common = common " " nameOf(entry)
            if (entry ~ /^  -/) body = withoutUsageOf(nameOf(entry), body)
            continue
        }
        if (heading != sections[command, number]) {
            heading = sections[command, number]
            body = body "\n" heading "\n"
        }
        body = body entry "\n"
    }
    if (common != "") body = body "\nCOMMON:" common "\n"
    printf "\n### %s %s\n\n```text\n%s```\n", program, commands[command], body
}

# Removes an option from the usage line. A name such as --undo/--no-undo stands for two options.
function withoutUsageOf(name, body) {
    sub(/\//, "|", name)
    gsub(" [[](" name ")( <[a-z-]+>)?[]]", "", body)
    return body
}

# The long name of an option, or the name of an argument.
function nameOf(entry,    words) {
    split(entry, words, " ")
    return words[1] ~ /^-.,$/ ? words[2] : words[1]
}
