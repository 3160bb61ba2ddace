# Reads the entry points of a traefik.yml, and prints NAME ADDRESS REUSEPORT for each. A value that is not written is a dash.
# With share=yes it prints the file instead, and adds `reusePort: true` to each entry point that lacks the key.
# It is no YAML parser: each name has to begin a line. Outrider's parser is not at hand before its image is built.

function depth(text) { return match(text, /[^ ]/) - 1 }

function bare(text) {
    sub(/(^|[ \t])#.*/, "", text)
    gsub(/["'\r]/, "", text)
    return text
}

# Traefik ignores the case of keys.
function value_of(key, text) {
    if (!match(tolower(text), "[ {,]" key " *: *[^ ,}]+")) return "-"
    text = substr(text, RSTART, RLENGTH)
    sub(/^[^:]*: */, "", text)
    return text
}

function add_key(n,    at) {
    if (body[n] ~ /^ *(&[^ ]+ +)?[{]/) {
        for (at = first[n]; bare(line[at]) !~ /[{]/; at++) continue
        sub(/[{]/, "{reusePort: true, ", line[at])
    } else if (n in margin) {
        line[last[n]] = line[last[n]] "\n" sprintf("%" margin[n] "s", "") "reusePort: true"
    }
}

{ line[NR] = $0; text = bare($0) }
text ~ /^[ \t]*$/ { next }
depth(text) == 0 { inside = tolower(text) ~ /^entrypoints *: *$/; level = 0; next }
!inside { next }
!level { level = depth(text) }
depth(text) == level && match(text, /^ *[A-Za-z0-9_.-]+ *:/) {
    body[++count] = " " substr(text, RLENGTH + 1)
    first[count] = NR
    name[count] = substr(text, 1, RLENGTH)
    gsub(/[ :]/, "", name[count])
    next
}
{
    if (!(count in margin)) margin[count] = depth(text)
    body[count] = body[count] text
    last[count] = NR
}

END {
    for (n = 1; n <= count; n++) {
        if (!share) print name[n], value_of("address", body[n]), tolower(value_of("reuseport", body[n]))
        else if (value_of("reuseport", body[n]) == "-") add_key(n)
    }
    for (n = 1; share && n <= NR; n++) print line[n]
}
