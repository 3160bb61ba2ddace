# Prints traefik.yml without each line of a node whose address the owner trusts anyway in the same list, by itself or in an IPv4 range. So two
# files that are printed alike mean the same to Traefik. Such a line has the variable `mark`. With `also`, each list of nodes gains that address.

function value(line) {
    sub(/#.*/, "", line)
    gsub(/[-"' \t\r]/, "", line)
    return tolower(line)
}

function number(address,    byte) {
    split(address, byte, ".")
    return ((byte[1] * 256 + byte[2]) * 256 + byte[3]) * 256 + byte[4]
}

function covers(range, address,    part, size) {
    if (range !~ /^[0-9.]+\/[0-9]+$/ || address !~ /^[0-9.]+$/) return range == address
    split(range, part, "/")
    size = 2 ^ (32 - part[2])
    return int(number(part[1]) / size) == int(number(address) / size)
}

function is_covered(address,    range) {
    for (range in ranges) if (covers(range, address)) return 1
    return 0
}

function end_list(    i) {
    if (count && also != "" && !(also in listed)) nodes[++count] = also
    for (i = 1; i <= count; i++) if (!is_covered(nodes[i])) print nodes[i]
    count = 0
    split("", ranges)
    split("", listed)
}

index($0, mark) { nodes[++count] = value($0); listed[value($0)]; next }
/^ *- / { ranges[value($0)] }
!/^ *(- |#|\r?$)/ { end_list() }
{ print }
END { end_list() }
