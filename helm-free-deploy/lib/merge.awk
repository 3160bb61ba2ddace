# Merges two sets of changes that touch neighbouring lines, which diff3 refuses. The arguments are the output of diff for the owner's file,
# that for the new version, and the file that both began with. Exits with 1 if both have changed one line.

function indent(line) { return line ~ /^ *(#|$)/ ? 1000 : match(line, /[^ ]/) }

# Returns the offset of the first line in the text that is indented less than `depth`, or 0.
function first_outside(text, depth,    line, count, i, offset) {
    count = split(text, line, "\n")
    for (i = offset = 1; i < count; offset += length(line[i++]) + 1) if (indent(line[i]) < depth) return offset
    return 0
}

function first_indent(text,    line, count, i) {
    count = split(text, line, "\n")
    for (i = 1; i < count; i++) if (indent(line[i]) < 1000) return indent(line[i])
    return 0
}

# Prints what both have added after line n. The new version's lines go into the block that they continue.
function print_additions(n,    yours, new, offset) {
    yours = added["yours", n]
    new = added["new", n]
    if (yours != "" && hunk["new", n] && hunk["new", n] == hunk["new", n + 1]) conflict = 1
    if (new != "" && hunk["yours", n] && hunk["yours", n] == hunk["yours", n + 1]) conflict = 1
    if (new != "" && hunk["yours", n] && first_outside(replacement["yours", hunk["yours", n]], first_indent(new)) > 1) conflict = 1
    if (yours == new) yours = ""
    offset = first_outside(yours, first_indent(new))
    printf "%s", offset ? substr(yours, 1, offset - 1) new substr(yours, offset) : yours new
}

FILENAME != ARGV[3] {
    side = FILENAME == ARGV[1] ? "yours" : "new"
    if (/^[0-9]/) {
        adding = /a/
        count = split(substr($0, 1, match($0, /[acd]/) - 1), bound, ",")
        first = bound[1] + 0
        for (n = first; !adding && n <= bound[count] + 0; n++) hunk[side, n] = first
    } else if (/^> / && adding) {
        added[side, first] = added[side, first] substr($0, 3) "\n"
    } else if (/^> /) {
        replacement[side, first] = replacement[side, first] substr($0, 3) "\n"
    }
    next
}

{
    if (FNR == 1) print_additions(0)
    mine = hunk["yours", FNR]
    theirs = hunk["new", FNR]
    if (mine && theirs && (mine != theirs || replacement["yours", mine] != replacement["new", mine])) conflict = 1
    if (mine == FNR) printf "%s", replacement["yours", FNR]
    else if (theirs == FNR) printf "%s", replacement["new", FNR]
    else if (!mine && !theirs) print
    print_additions(FNR)
}

END { exit conflict }
