# Prints a line for each router's list of entry points in a dynamic file of Traefik, in YAML or TOML: the names, a tab, and the file.

{
    sub(/(^|[ \t])#.*/, "")
    gsub(/["'\r\t]/, "")
    text = text " " $0
}

END {
    while (match(tolower(text), /entrypoints *[:=] *(\[[^]]*|(- +[^ ]+ *)+|[a-z0-9_,-]+)/)) {
        names = substr(text, RSTART, RLENGTH)
        text = substr(text, RSTART + RLENGTH)
        sub(/^[^:=]*[:=]/, "", names)
        gsub(/\[| - /, " ", names)
        print names "\ta router of " FILENAME
    }
}
