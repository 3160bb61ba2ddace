# Filters traefik.yml. An entry point may have the key forwardedHeaders twice: the bundle's, which lists the nodes, and the owner's, which
# lists a CDN. Traefik refuses that, so the bundle's list is moved into the owner's. Exits with 1 if the owner's list is an alias.

function depth(text) { return match(text, /[^ ]/) - 1 }
function is_blank(text) { return text ~ /^ *(#|$)/ }
function blanks(count) { return sprintf("%" count "s", "") }

# Returns the last line of the value of the key in line n.
function end_of(n,    i, last) {
    last = n
    for (i = n + 1; i <= NR && (is_blank(line[i]) || depth(line[i]) > depth(line[n])); i++) if (!is_blank(line[i])) last = i
    return i <= NR && line[i] ~ /^ *[]}]/ ? i : last
}

function text_of(first, last,    text) {
    for (; first <= last; first++) text = text line[first] "\n"
    return text
}

function comments_of(first, last, margin,    text) {
    for (; first <= last; first++) if (match(line[first], /(^| )#.*/)) text = text margin substr(line[first], index(line[first], "#")) "\n"
    return text
}

function bare(first, last,    text, one) {
    for (; first <= last; first++) {
        one = line[first]
        sub(/(^| )#.*/, "", one)
        text = text " " one
    }
    return text
}

function replace(first, last, text) {
    instead[first] = text
    while (++first <= last) instead[first] = ""
}

# Returns each part of a text with commas on a line of its own, after the prefix.
function split_up(text, prefix,    part, count, i, lines) {
    count = split(text, part, ",")
    for (i = 1; i <= count; i++) {
        gsub(/^ +| +$/, "", part[i])
        if (part[i] != "") lines = lines prefix part[i] "\n"
    }
    return lines
}

# Returns a block for `trustedIPs: [a, b]`, which may have an anchor.
function as_block(text, margin, items,    head) {
    head = substr(text, 1, index(text, "[") - 1)
    gsub(/^ +| +$/, "", head)
    sub(/^[^[]*\[/, "", text)
    sub(/\].*/, "", text)
    return margin head "\n" split_up(items, margin "  ") split_up(text, margin "  - ")
}

function join_in_braces(key, last, items,    margin, text, list) {
    margin = blanks(depth(line[key]) + 2)
    text = bare(key, last)
    sub(/^[^{]*[{]/, "", text)
    sub(/[}] *$/, "", text)
    list = "trustedIPs: []"
    if (match(text, /trustedIPs:[^],[]*\[[^]]*\]/)) {
        list = substr(text, RSTART, RLENGTH)
        text = substr(text, 1, RSTART - 1) substr(text, RSTART + RLENGTH)
    }
    if (text ~ /\[/) failed = 1
    replace(key, last, substr(margin, 3) "forwardedHeaders:\n" comments_of(key, last, margin) split_up(text, margin) as_block(list, margin, items))
}

function join(key, items,    last, list, first, margin) {
    last = end_of(key)
    if (bare(key, last) ~ /: +\*/) { failed = 1; return }
    if (bare(key, last) ~ /^ *forwardedHeaders: *[{]/) return join_in_braces(key, last, items)
    for (list = key + 1; list <= last && line[list] !~ /^ *trustedIPs:/; list++) continue
    if (list > last) {
        margin = blanks(last > key ? depth(line[last]) : depth(line[key]) + 2)
        for (first = last; first > key; first--) if (!is_blank(line[first])) margin = blanks(depth(line[first]))
        return replace(key, key, line[key] "\n" as_block("trustedIPs: []", margin, items))
    }
    last = end_of(list)
    margin = blanks(depth(line[list]))
    if (bare(list, last) ~ /^[^-]*\[/) return replace(list, last, comments_of(list, last, margin) as_block(bare(list, last), margin, items))
    for (first = list + 1; first < NR && is_blank(line[first]); first++) continue
    replace(list, list, line[list] "\n" split_up(items, line[first] ~ /^ *- / ? blanks(depth(line[first])) : margin "  "))
}

# Returns the items of the bundle's list, separated by commas.
function items_of(key,    i, items) {
    for (i = key + 1; i <= end_of(key); i++) if (line[i] ~ /^ *(- |@TRUSTED_NODES@)/) items = items "," bare(i, i)
    return items
}

{ line[NR] = $0 }

END {
    for (n = 1; n <= NR; n++) {
        if (line[n] !~ /^ *forwardedHeaders:/) {
            if (earlier && !is_blank(line[n]) && depth(line[n]) < depth(line[earlier])) earlier = 0
        } else if (!earlier) {
            earlier = n
        } else {
            bundles = text_of(n, end_of(n)) ~ /@TRUSTED_NODES@/ ? n : earlier
            if (text_of(bundles, end_of(bundles)) !~ /@TRUSTED_NODES@/) continue
            join(bundles == n ? earlier : n, items_of(bundles))
            replace(bundles, end_of(bundles), "")
            earlier = 0
        }
    }
    for (n = 1; n <= NR; n++) printf "%s", n in instead ? instead[n] : line[n] "\n"
    exit failed
}
