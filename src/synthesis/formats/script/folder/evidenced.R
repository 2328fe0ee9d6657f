# Reads this folder's data, and saves your results for evidenced. It needs only base R. Do not edit it.
#
#   ev_data(name, columns, optional)   data/NAME.csv as a data frame, always with study_id and study. Your result
#                            becomes outdated when a cell that you read changes, so name only the columns that you
#                            need. The `optional` ones may be missing, and outdate it when they appear.
#                            An empty number is NA, and empty text is "".
#   ev_columns(name)         The names of its columns.
#   ev_natural(x, scale)     Effects on their usual scale, such as a ratio from its logarithm.
#   ev_figure(draw, width, height)   A figure with a size in inches.
#   ev_save(values, tables, figures, scripts)   Replaces the folder `output`, which you then drop on the page.
#       values    A data frame with term and estimate. It may have conf.low, conf.high, p.value, measure, studies,
#                 participants, digits and interval (such as "95% CrI").
#       tables    A named list of data frames or matrices.
#       figures   A named list of functions that draw, of ggplots, or of paths of PNG or JPEG files.
#       scripts   Paths of the scripts to store. By default, those in this folder and its subfolders.

local({
  # The folder is fixed now, so a later setwd() does no harm.
  sourced <- Filter(is.character, lapply(sys.frames(), function(frame) frame$ofile))
  here <- if (length(sourced) > 0) dirname(sourced[[length(sourced)]]) else "."
  if (!file.exists(file.path(here, "evidenced.R"))) here <- "."
  folder <- normalizePath(here, winslash = "/")

  fail <- function(...) stop(..., call. = FALSE)
  read_bytes <- function(path) readBin(path, "raw", file.size(path))
  data_path <- function(name) file.path(folder, "data", paste0(name, ".csv"))

  # What was read, by input. Several scripts may source this file, so it survives. An input whose file was replaced
  # must be read again, because results from its old data may still be in memory.
  earlier <- if ("evidenced" %in% search()) environment(get("ev_data", "evidenced"))
  copies <- if (identical(earlier$folder, folder)) earlier$copies else list()
  replaced <- if (identical(earlier$folder, folder)) earlier$replaced
  for (name in names(copies)) {
    path <- data_path(name)
    if (file.exists(path) && identical(read_bytes(path), copies[[name]]$bytes)) next
    copies[[name]] <- NULL
    replaced <- union(replaced, name)
  }

  # read.csv depends on the locale and changes line ends inside cells, and the copy must be exact.
  parse_csv <- function(bytes, name) {
    if (identical(bytes[1:3], as.raw(c(0xef, 0xbb, 0xbf)))) bytes <- bytes[-(1:3)]
    if (length(bytes) == 0 || bytes[length(bytes)] != as.raw(10)) bytes <- c(bytes, as.raw(10))
    text <- rawToChar(bytes)
    Encoding(text) <- "bytes"
    found <- gregexpr('("(?:[^"]++|"")*+"|[^,\r\n]*+)(,|\r?\n)', text, perl = TRUE, useBytes = TRUE)[[1]]
    first <- attr(found, "capture.start")
    last <- first + attr(found, "capture.length") - 1
    cells <- substring(text, first[, 1], last[, 1])
    row_ends <- which(substring(text, first[, 2], last[, 2]) != ",")
    Encoding(cells) <- "UTF-8"
    has_id <- any(c("study_id", '"study_id"') %in% cells[1:row_ends[1]])
    if (!all(validUTF8(cells)) || any(diff(row_ends) != row_ends[1]) || !has_id)
      fail("data/", name, ".csv was changed, perhaps by Excel. Download the folder again.")
    quoted <- startsWith(cells, '"')
    cells[quoted] <- gsub('""', '"', substring(cells[quoted], 2, nchar(cells[quoted]) - 1), fixed = TRUE)
    cells <- matrix(cells, ncol = row_ends[1], byrow = TRUE)
    structure(cells[-1, , drop = FALSE], dimnames = list(NULL, cells[1, ]))
  }

  read_input <- function(name) {
    inputs <- sub("[.]csv$", "", list.files(file.path(folder, "data"), "[.]csv$"))
    if (!name %in% inputs) fail('There is no input "', name, '". This folder has: ', paste(inputs, collapse = ", "))
    bytes <- read_bytes(data_path(name))
    list(bytes = bytes, cells = parse_csv(bytes, name))
  }

  # In the file, an apostrophe keeps a spreadsheet from running text such as +/+ as a formula.
  unguarded <- function(cells) {
    sign <- "[-=+@\uff1d\uff0b\uff0d\uff20]"
    guard <- paste0("^'(?='*+(?![-+]([0-9]+[.]?[0-9]*|[.][0-9]+)$)", sign, ")|(?<=;)'(?='*\"*", sign, ")")
    gsub(guard, "", cells, perl = TRUE)
  }

  typed <- function(cells, column) {
    cells <- unguarded(cells)
    is_number <- grepl("^[-+]?([0-9]+[.]?[0-9]*|[.][0-9]+)([eE][-+]?[0-9]+)?$", cells)
    is_text <- column %in% c("study_id", "study") || !all(is_number | cells == "")
    if (is_text) cells else as.numeric(cells)
  }

  # In a copy, this empty column says that everything was read, so that a new column outdates the result too.
  all_columns <- "all_columns"

  ev_columns <- function(name) setdiff(colnames(read_input(name)$cells), all_columns)

  ev_data <- function(name, columns = NULL, optional = NULL) {
    input <- read_input(name)
    offered <- setdiff(colnames(input$cells), all_columns)
    watched <- c(optional, if (is.null(columns)) all_columns)
    columns <- union(c("study_id", "study"), if (is.null(columns)) offered else c(columns, intersect(optional, offered)))
    unknown <- setdiff(columns, offered)
    if (length(unknown) > 0)
      fail('The input "', name, '" has no column ', paste(unknown, collapse = ", "), ". It has: ",
           paste(offered, collapse = ", "))
    copy <- if (is.null(copies[[name]])) input else copies[[name]]
    if (!identical(copy$bytes, input$bytes))
      fail("data/", name, ".csv changed after it was read. Run the whole script again, from its first line.")
    copy$columns <- union(copy$columns, c(columns, watched))
    copies[[name]] <<- copy
    replaced <<- setdiff(replaced, name)
    frame <- lapply(columns, function(column) typed(unname(input$cells[, column]), column))
    structure(frame, names = columns, row.names = seq_len(nrow(input$cells)), class = "data.frame")
  }

  ev_natural <- function(x, scale) {
    switch(scale[1], linear = x, log = exp(x), logit = stats::plogis(x), fisherZ = tanh(x),
           doubleArcsine = sin(pmin(pmax(x, 0), pi / 2))^2, fail("Unknown scale: ", scale[1]))
  }

  ev_figure <- function(draw, width = 7, height = 5) {
    structure(list(draw = draw, width = width, height = height), class = "ev_figure")
  }

  # Text of unknown encoding that is valid UTF-8 is taken as such, as in a script that Rscript reads in the C locale.
  as_utf8 <- function(text) {
    Encoding(text)[Encoding(text) == "unknown" & validUTF8(text)] <- "UTF-8"
    enc2utf8(text)
  }

  # `columns` is a list of character vectors. Bytes are written, so that Windows converts nothing.
  write_csv <- function(columns, headings, path) {
    quoted <- function(cells) paste0('"', gsub('"', '""', as_utf8(ifelse(is.na(cells), "", cells)), fixed = TRUE), '"')
    lines <- do.call(paste, c(unname(Map(function(heading, cells) quoted(c(heading, cells)), headings, columns)), sep = ","))
    writeBin(charToRaw(paste0(lines, "\n", collapse = "")), path)
  }

  write_values <- function(values, path) {
    values <- as.data.frame(values, stringsAsFactors = FALSE)
    if (!all(c("term", "estimate") %in% names(values))) fail("`values` needs the columns term and estimate.")
    terms <- as.character(values$term)
    if (anyDuplicated(terms)) fail('The term "', terms[anyDuplicated(terms)], '" is repeated.')
    numbers <- c("estimate", "conf.low", "conf.high", "p.value", "studies", "participants", "digits")
    kept <- intersect(c("term", "measure", "interval", numbers), names(values))
    write_csv(lapply(kept, function(column) {
      cells <- values[[column]]
      if (!column %in% numbers) return(as.character(cells))
      if (!is.numeric(cells) && !all(is.na(cells))) fail("The column ", column, " of `values` must hold numbers.")
      is_bad <- is.infinite(cells) | is.nan(cells) | (column == "estimate" & is.na(cells))
      if (any(is_bad)) fail("The ", column, ' of "', terms[is_bad][1], '" is not a finite number.')
      ifelse(is.na(cells), "", sprintf("%.15g", as.numeric(cells)))
    }), kept, path)
  }

  # Numbers that were rounded keep their decimals. Others get three significant digits.
  shown <- function(cells) {
    if (!is.numeric(cells)) return(as.character(cells))
    is_rounded <- all(cells == round(cells, 4), na.rm = TRUE)
    text <- if (is_rounded) format(cells, digits = 15, trim = TRUE, scientific = FALSE, decimal.mark = ".")
            else vapply(cells, format, "", digits = 3, scientific = 2, decimal.mark = ".")
    ifelse(is.na(cells), "", text)
  }

  write_table <- function(table, path) {
    if (inherits(table, "table") && length(dim(table)) == 2) table <- unclass(table)
    table <- as.data.frame(table, stringsAsFactors = FALSE, optional = is.matrix(table) && !is.null(colnames(table)))
    if (any(lengths(table) != nrow(table))) fail("A column of the table ", basename(path), " holds several columns.")
    columns <- lapply(table, shown)
    headings <- names(table)
    if (identical(headings, paste0("V", seq_along(headings)))) headings[] <- ""
    if (!all(grepl("^[0-9]+$", rownames(table))) || is.character(attr(table, "row.names"))) {
      columns <- c(list(rownames(table)), columns)
      headings <- c("", headings)
    }
    write_csv(columns, headings, path)
  }

  # png() reads % in a path as a format, and so draws in a temporary file.
  drawn <- function(figure, name) {
    path <- tempfile(fileext = ".png")
    grDevices::png(path, width = figure$width, height = figure$height, units = "in", res = 300)
    device <- grDevices::dev.cur()
    tryCatch({
      result <- if (is.function(figure$draw)) withVisible(figure$draw()) else list(value = figure$draw, visible = TRUE)
      if (result$visible && inherits(result$value, c("ggplot", "ggplot2::ggplot", "trellis", "recordedplot")))
        print(result$value)
    }, finally = grDevices::dev.off(device))
    if (!file.exists(path)) fail('The figure "', name, '" drew nothing. Give a function, such as function() plot(fit).')
    path
  }

  write_figure <- function(figure, stem) {
    if (!is.character(figure)) figure <- drawn(if (inherits(figure, "ev_figure")) figure else ev_figure(figure), basename(stem))
    kind <- tolower(tools::file_ext(figure))
    if (!kind %in% c("png", "jpg", "jpeg") || !file.exists(figure)) fail(figure, " is not a PNG or JPEG file.")
    writeBin(read_bytes(figure), paste0(stem, ".", kind))
  }

  write_script <- function(from, to) {
    bytes <- read_bytes(from)
    if (length(bytes) == 0) bytes <- as.raw(10) # a run has no empty files
    if (!validUTF8(rawToChar(bytes))) bytes <- iconv(list(bytes), "windows-1252", "UTF-8", "?", toRaw = TRUE)[[1]]
    writeBin(bytes, to)
  }

  # The names become those of files, which must work on every system.
  checked_names <- function(items, what) {
    if (length(items) == 0) return(character())
    if (is.object(items) || is.function(items) || is.null(names(items)) || any(names(items) == ""))
      fail("`", what, "` must be a list with names, such as list(first = ...).")
    parts <- if (what == "scripts") strsplit(names(items), "/") else as.list(names(items))
    is_bad <- vapply(parts, function(part) any(grepl('[\\\\/:*?"<>|[:cntrl:]]|^[. ]|[. ]$', part)), TRUE) |
      duplicated(tolower(names(items)))
    if (any(is_bad)) fail('The name "', names(items)[is_bad][1], '" in `', what, "` is repeated, or cannot be a file's.")
    names(items)
  }

  # Not those of installed packages, of an earlier output, or of another download.
  own_scripts <- function(within = folder) {
    paths <- file.path(within, setdiff(list.files(within), c("evidenced.R", "evidenced.py")))
    is_folder <- dir.exists(paths)
    marks <- c("pyvenv.cfg", "conda-meta", "Meta/package.rds", "evidenced.R")
    is_foreign <- function(path) {
      grepl("^(renv|packrat|output([- ].*)?)$", basename(path)) || any(file.exists(file.path(path, marks)))
    }
    c(grep("[.](r|rmd|qmd|py|stan|jags)$", paths[!is_folder], ignore.case = TRUE, value = TRUE),
      unlist(lapply(Filter(Negate(is_foreign), paths[is_folder]), own_scripts)))
  }

  # A script keeps its place in the folder, so that source("R/helpers.R") works in the next download.
  stored_paths <- function(scripts) {
    paths <- file.path(normalizePath(dirname(scripts), winslash = "/"), basename(scripts))
    ifelse(startsWith(paths, paste0(folder, "/")), substring(paths, nchar(folder) + 2), basename(paths))
  }

  replace_output <- function(fresh) {
    output <- file.path(folder, "output")
    old <- tempfile("output-old-", folder)
    moved <- function(from, to) suppressWarnings(file.rename(from, to))
    if ((dir.exists(output) && !moved(output, old)) || !moved(fresh, output)) {
      moved(old, output)
      fail("The folder `output` cannot be replaced. Close its files in other programs, and run ev_save again.")
    }
    unlink(old, recursive = TRUE)
    message("Saved ", output, ". Drop that folder on the page in evidenced.")
  }

  ev_save <- function(values = NULL, tables = list(), figures = list(), scripts = own_scripts()) {
    list(values, tables, figures) # evaluated first, since they may call ev_data
    if (length(replaced) > 0)
      fail("data/", replaced[1], ".csv was replaced after it was read. Run the script that reads it again, or restart R.")
    if (length(copies) == 0) fail("Read the data with ev_data(), so that evidenced can tell when they change.")
    fresh <- tempfile("output-new-", folder)
    on.exit(unlink(fresh, recursive = TRUE))
    place <- function(part, name) {
      dir.create(dirname(file.path(fresh, part, name)), recursive = TRUE, showWarnings = FALSE)
      file.path(fresh, part, name)
    }
    if (!is.null(values)) write_values(values, place(".", "values.csv"))
    for (name in checked_names(tables, "tables")) write_table(tables[[name]], place("tables", paste0(name, ".csv")))
    for (name in checked_names(figures, "figures")) write_figure(figures[[name]], place("figures", name))
    if (length(scripts) > 0) names(scripts) <- stored_paths(scripts)
    for (name in checked_names(scripts, "scripts")) write_script(scripts[[name]], place("scripts", name))
    for (name in names(copies)) {
      copy <- copies[[name]]
      columns <- lapply(copy$columns, function(column) {
        if (column %in% colnames(copy$cells)) copy$cells[, column] else rep("", nrow(copy$cells))
      })
      write_csv(columns, copy$columns, place("read", paste0(name, ".csv")))
    }
    replace_output(fresh)
  }

  # On the search path, the functions survive rm(list = ls()).
  if (!is.null(earlier)) detach("evidenced")
  attach(mget(c("ev_data", "ev_columns", "ev_natural", "ev_figure", "ev_save")), name = "evidenced", warn.conflicts = FALSE)
})
