#!/usr/bin/env bash
# Functions that read the help of a program, for the man pages and the command reference.

# Prints the help of the program itself, with all of its subcommands.
overview_of() { # PROGRAM
    if [[ ${1##*/} == monstore-tool ]]; then "$1" --help --all; else "$1" --help; fi
}

# Prints the names of the subcommands, one per line.
subcommands_of() { # PROGRAM
    overview_of "$1" | sed -nE '/SUBCOMMANDS:$/,/^$/s/^  ([a-z][a-z-]*)( .*)?$/\1/p'
}
