# awk -v into=DIRECTORY -f tools/units.awk SOURCE...
#
# Joins C sources into translation units, so that the compiler reads their headers once. Writes each unit to DIRECTORY
# under the path of its first source, unless it is there unchanged, and prints that path.
#
# Sources share a unit if they are in one folder, and no name at file scope has two meanings in them or in their headers.
# A unit holds the text of its sources, and not #include lines, because some warnings are given only for the main file.
# Compile it with -iquote and the sources' folder.

BEGIN {
    MOST_LINES = 3000 # larger units gain little, and an edit would compile more
    for (i = 1; i < ARGC; i++) place(ARGV[i])
    for (i = 1; i <= unit_count; i++) write_unit(i)
    exit
}

function folder_of(path) {
    sub(/\/[^\/]*$/, "", path)
    return path
}

# Reads a file once: text[], size[], and as lists of words its names[], macros[] and includes[].
function scan(file,    line) {
    if (file in size) return size[file]
    size[file] = 0
    braces = parens = in_comment = in_directive = in_function = in_enum = 0
    while ((getline line < file) > 0) {
        size[file]++
        if (file ~ /\.c$/) text[file] = text[file] line "\n"
        if (in_directive || line ~ /^#/) {
            if (!in_directive) scan_directive(file, line)
            in_directive = line ~ /\\$/
        } else if (in_function) {
            in_function = line !~ /^}/
        } else {
            scan_code(file, without_text(line))
        }
    }
    close(file)
    return size[file]
}

function scan_directive(file, line,    word) {
    split(line, word, /[ ("]+/)
    if (word[1] == "#include" && line ~ /"/) includes[file] = includes[file] " " word[2]
    # Both would reach the sources that follow: a macro before a library's header may configure it.
    if (word[1] == "#pragma" || (line ~ /^#include </ && macros[file] != "")) is_alone[file] = 1
    if (word[1] != "#define") return
    if (file ~ /\.c$/) macros[file] = macros[file] " " word[2]
    else declare(file, word[2])
}

# The line without its comments, strings and characters.
function without_text(line) {
    if (in_comment && !sub(/^([^*]|\*+[^*\/])*\*+\//, "", line)) return ""
    gsub(/"([^"\\]|\\.)*"|'([^'\\]|\\.)'|\/\*([^*]|\*+[^*\/])*\*+\/|\/\/.*/, " ", line)
    in_comment = sub(/\/\*.*/, "", line)
    return line
}

# Finds the tags, enumerators and declarators of one line outside functions.
function scan_code(file, line,    token, count, i) {
    if (sub(/^START_TEST\(/, "static void ", line)) sub(/\)/, "()", line)
    if (line ~ /^(typedef|static)[^(]*\(\*/) { sub(/\(/, "", line); sub(/\)/, "", line) } # a pointer to a function
    gsub(/[^A-Za-z0-9_ ]/, " & ", line)
    count = split(line, token, " ")
    for (i = 1; i <= count; i++) {
        if (token[i] == "{" && before_last ~ /^(struct|union|enum)$/) declare(file, "tag:" last)
        else if (in_enum && before_last ~ /^[{,]$/ && !parens) declare(file, last)
        else if (!braces && !parens && token[i] ~ /^[[(=,;]$/ && before_last ~ /^[A-Za-z_*,}]/) declare(file, last)

        if (token[i] == "(") parens++
        if (token[i] == ")") parens--
        if (token[i] == "}") { braces--; in_enum = 0 }
        if (token[i] == "{" && !braces && last == ")" && i == count) in_function = 1
        else if (token[i] == "{") { braces++; in_enum = last == "enum" || before_last == "enum" }
        before_last = last
        last = token[i]
    }
    if (in_function) last = "}"
}

# Names with the project's prefix are unique already.
function declare(file, name) {
    if (name ~ /^(tag:)?[A-Za-z]/ && name !~ /^(tag:)?(evd_|EVD_|EVIDENCED_)/) names[file] = names[file] " " name
}

# Adds to origin[] the names of a file and of the headers that it includes.
function collect(file, origin, seen,    word, count, i, header) {
    if (file in seen) return
    seen[file] = 1
    count = split(names[file], word, " ")
    for (i = 1; i <= count; i++)
        if (!(word[i] in origin) || file !~ /\.c$/) origin[word[i]] = file
    count = split(includes[file], word, " ")
    for (i = 1; i <= count; i++) {
        if (word[i] ~ /^evidenced\//) continue
        if (scan(header = folder_of(file) "/" word[i]) || scan(header = "src/" word[i])) collect(header, origin, seen)
    }
}

function fits(unit, file, origin,    name) {
    if (is_alone[file] || is_alone[first[unit]] || lines[unit] + size[file] > MOST_LINES) return 0
    for (name in origin)
        if ((unit, name) in meaning && meaning[unit, name] != origin[name]) return 0
    return 1
}

# Adds a source to the first unit of its folder that it fits, or starts one.
function place(file,    origin, seen, candidate, count, i, unit, name, macro) {
    if (!scan(file)) return
    collect(file, origin, seen)
    split(macros[file], macro, " ")
    count = split(units_in[folder_of(file)], candidate, " ")
    for (i = 1; i <= count && !unit; i++)
        if (fits(candidate[i], file, origin)) unit = candidate[i]
    if (!unit) {
        first[unit = ++unit_count] = file
        units_in[folder_of(file)] = units_in[folder_of(file)] " " unit
    }
    for (name in origin) meaning[unit, name] = origin[name]
    lines[unit] += size[file]
    joined[unit] = joined[unit] "#line 1 \"" file "\"\n" text[file]
    for (i = 1; i in macro; i++) joined[unit] = joined[unit] "#undef " macro[i] "\n"
}

function write_unit(unit,    path, stored) {
    path = into "/" first[unit]
    print path
    RS = "\001" # the whole file
    getline stored < path
    close(path)
    if (stored == joined[unit]) return
    if (!has_folder[folder_of(path)]++) system("mkdir -p " folder_of(path))
    printf "%s", joined[unit] > path
    close(path)
}
