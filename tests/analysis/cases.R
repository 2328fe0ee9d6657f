# Analyses for meta_driver: metadat's sets and seeded random ones. A case is a measure and a table of experiments.
# Experiments with the same `row` are combined.

measures <- c("RR", "OR", "RD", "MD", "SMD", "HR", "IRR", "PLO", "IRLN", "ZCOR", "PETO", "ROM")
models <- c("REML", "DL", "FE", "MH", "MH random", "three levels", "GLMM", "correlated")

new_case <- function(name, measure, d) {
  d$row <- if (is.null(d[["row"]])) seq_len(nrow(d)) else match(d$row, unique(d$row))
  if (is.null(d[["study"]])) d$study <- paste("Study", d$row)
  list(name = name, measure = measure, d = d[order(d$row), ])
}

published_cases <- function() {
  from <- function(data_sets, measures, ...) {
    columns <- substitute(data.frame(...))
    grid <- expand.grid(set = data_sets, measure = measures, stringsAsFactors = FALSE)
    read <- function(set) na.omit(eval(columns, getExportedValue("metadat", paste0("dat.", set))))
    Map(function(set, measure) new_case(set, measure, read(set)), grid$set, grid$measure)
  }
  tables <- c("anand1999", "egger2001", "graves2010", "hahn2001", "hine1989", "laopaiboon2015", "lau1992", "lee2004",
              "li2007", "linde2005", "nielweise2007")
  estimates <- c("bangertdrowns2004", "konstantopoulos2011", "raudenbush1985")
  c(from(tables, c("RR", "OR", "RD"), e1 = ai, n1 = n1i, e2 = ci, n2 = n2i),
    from("yusuf1985", "OR", e1 = ai, n1 = n1i, e2 = ci, n2 = n2i, subgroup = table),
    from("bcg", c("RR", "OR", "RD"), e1 = tpos, n1 = tpos + tneg, e2 = cpos, n2 = cpos + cneg, subgroup = alloc),
    from(c("normand1999", "gibson2002"), c("MD", "SMD"), m1 = m1i, s1 = sd1i, n1 = n1i, m2 = m2i, s2 = sd2i, n2 = n2i),
    from("curtis1998", "SMD", m1 = m1i, s1 = sd1i, n1 = n1i, m2 = m2i, s2 = sd2i, n2 = n2i, row = paper),
    from(c("hart1999", "nielweise2008"), "IRR", e1 = x1i, t1 = t1i, e2 = x2i, t2 = t2i),
    from(c("hart1999", "nielweise2008"), "IRLN", e1 = x1i, t1 = t1i),
    from(c("debruin2009", "hannum2020", "pritz1997"), "PLO", e1 = xi, n1 = ni),
    from(c("cohen1981", "molloy2014"), "ZCOR", cor = ri, n1 = ni),
    from("crede2010", "ZCOR", cor = ri, n1 = ni, row = studyid),
    from(estimates, "SMD", estimate = yi, se = sqrt(vi)),
    from("assink2016", "SMD", estimate = yi, se = sqrt(vi), row = study),
    from(c("begg1989", "michael2013"), "MD", estimate = yi, se = sqrt(vi)),
    from("hackshaw1998", "OR", estimate = yi, se = sqrt(vi), subgroup = design),
    from("riley2003", "HR", estimate = yi, se = sei, row = study))
}

chance <- function(p) runif(1) < p

# A plain case has a row for each experiment, and no reported estimate.
random_case <- function(seed, measure = NULL, is_plain = FALSE) {
  set.seed(seed)
  if (is.null(measure)) measure <- sample(measures, 1, prob = c(2, 2, 2, 1, 1, 1, 1.5, 1, 1, 1, 1, 1))
  k <- sample(c(1, 2, 2, 3, 3, 4, 5, 6, 8, 11, 14), 1)
  n1 <- round(10^runif(k, 0.8, if (chance(0.25)) 6 else 2.3)) # extreme weights
  n2 <- round(n1 * runif(k, 0.6, 2))
  effect <- rnorm(k, rnorm(1, 0, 0.5), sample(c(0, 0, 0.1, 0.5, 1.5), 1))
  observed <- rnorm(k, effect, 2 / sqrt(n1))
  risk <- sample(c(0.005, 0.03, 0.3, 0.5, 0.97), 1) # zero cells of both kinds
  unit <- 10^sample(-3:3, 1)
  design <- if (chance(0.15)) runif(k, 1, 2) else 1
  d <- switch(measure,
    RR = , OR = , RD = , PETO = ,
    PLO = data.frame(e1 = rbinom(k, n1, plogis(qlogis(risk) + effect)), n1, e2 = rbinom(k, n2, risk), n2) / design,
    IRR = , IRLN = data.frame(e1 = rpois(k, n1 * risk * exp(effect)), t1 = n1, e2 = rpois(k, n2 * risk), t2 = n2),
    ROM = , MD = ,
    SMD = data.frame(data.frame(m1 = 5 + observed, s1 = runif(k, 0.5, 2), m2 = 5, s2 = runif(k, 0.5, 2)) * unit,
                     n1 = n1 / design, n2 = n2 / design),
    ZCOR = data.frame(cor = tanh(observed / 2), n1),
    HR = data.frame(estimate = observed, se = 2 / sqrt(n1)))
  if (!is_plain && measure != "HR" && chance(0.15)) {
    scale <- ifelse(runif(k) < 0.4, if (measure == "MD") unit else 1, NA)
    d <- cbind(d, estimate = observed * scale, se = 2 / sqrt(n1) * scale)
  }
  if (measure == "SMD") d$sign <- sample(c(1, 1, -1), k, TRUE)
  if (chance(0.02)) d <- d[rep(1, k), ]
  d$row <- if (!is_plain && chance(0.2)) sort(sample(k, k, TRUE)) else seq_len(k)
  if (chance(0.3)) d$subgroup <- sample(c("a", "NA", ""), k, TRUE)[d$row]
  if (chance(0.1)) d$study <- paste("\"); stop('label') # \\ <&>\n\u738b \u0645\u062d\u0645\u062f \U1F600", d$row)
  new_case(paste("seed", seed), measure, with_moderators(d))
}

with_moderators <- function(d) {
  k <- nrow(d)
  cbind(d, dose = ifelse(runif(k) < 0.08, NA, round(runif(k, 0, 50), 1)), kind = sample(c("a", "b", "c"), k, TRUE),
        year = sample(1980:2020, k, TRUE))
}

# Experiments in papers, with variance at either level, at both or at neither. One in four has rare or frequent events.
nested_case <- function(seed) {
  set.seed(seed)
  papers <- sample(2:12, 1)
  paper <- sample(c(1:papers, sample(papers, sample(1:14, 1), TRUE)))
  k <- length(paper)
  spread <- sample(c(0, 0.2, 0.5, 1), 2, TRUE)
  effect <- 0.3 + rnorm(papers, 0, spread[1])[paper] + rnorm(k, 0, spread[2])
  n <- round(10^runif(k, 0.8, if (chance(0.2)) 4 else 2))
  risk <- sample(c(0.05, 0.3, 0.95), 1)
  has_counts <- chance(0.25)
  d <- if (has_counts) data.frame(e1 = rbinom(k, n, plogis(qlogis(risk) + effect)), n1 = n, e2 = rbinom(k, n, risk), n2 = n)
       else data.frame(m1 = rnorm(k, effect, sqrt(2 / n)), s1 = 1, n1 = n, m2 = 0, s2 = 1, n2 = n)
  new_case(paste("seed", seed), if (has_counts) "OR" else "SMD", with_moderators(cbind(d, study = paste("Paper", paper))))
}

# The arguments of escalc.
arguments <- function(case) {
  c(list(measure = case$measure), with(case$d, switch(case$measure,
    RR = , OR = , RD = , PETO = list(ai = e1, n1i = n1, ci = e2, n2i = n2),
    MD = , SMD = , ROM = list(m1i = m1, sd1i = s1, n1i = n1, m2i = m2, sd2i = s2, n2i = n2),
    IRR = list(x1i = e1, t1i = t1, x2i = e2, t2i = t2),
    PLO = , PFT = list(xi = e1, ni = n1),
    IRLN = list(xi = e1, ti = t1),
    ZCOR = list(ri = cor, ni = n1))))
}

# Of each estimable experiment, by metafor.
effects <- function(case) {
  d <- case$d
  is_reported <- if (is.null(d$se)) logical(nrow(d)) else !is.na(d$se)
  calculated <- function(...) lapply(do.call(metafor::escalc, c(arguments(case), list(...))), as.numeric)
  e <- data.frame(row = d$row, yi = NA, vi = NA)
  if (!all(is_reported)) e[c("yi", "vi")] <- if (case$measure == "PETO") calculated(add = 0) else calculated()
  if (case$measure == "RD") e$yi <- calculated(add = 0)$yi
  if (case$measure %in% c("RR", "OR", "PETO", "IRR")) e$yi[d$e1 + d$e2 == 0] <- NA
  if (case$measure %in% c("OR", "PETO")) e$yi[d$e1 == d$n1 & d$e2 == d$n2] <- NA
  if (any(is_reported)) e[is_reported, c("yi", "vi")] <- cbind(d$estimate, d$se^2)[is_reported, ]
  if (!is.null(d$sign)) e$yi <- e$yi * d$sign
  if (case$measure == "ROM") e$yi[d$row %in% d$row[d$m1 <= 0 & !is_reported]] <- NA
  na.omit(e)
}

# Precise studies that nearly agree, and an imprecise outlier: the restricted likelihood has two maxima.
bimodal_cases <- function() {
  lapply(seq(3, 7.75, by = 0.25), function(outlier) {
    new_case(paste("outlier", outlier), "MD", data.frame(estimate = c(0, 0.1, outlier), se = c(0.01, 0.01, 1.2)))
  })
}

json_members <- function(values) {
  encode <- function(x) {
    if (is.character(x)) return(paste0('"', gsub("\n", "\\\\n", gsub('(["\\\\])', "\\\\\\1", x)), '"'))
    ifelse(is.na(x), "null", sprintf("%.17g", as.numeric(x)))
  }
  do.call(paste, c(unname(Map(function(key, x) paste0('"', key, '":', encode(x)), names(values), values)), sep = ","))
}

# One line for each element of `model` and `knha`.
as_json <- function(case, model, knha = FALSE, ..., total_rows = NULL) {
  array <- function(d) paste0("[", if (!is.null(d)) paste0("{", json_members(d), "}", collapse = ","), "]")
  settings <- list(measure = case$measure, model = match(model, models) - 1, knha = knha, ...)
  paste0("{", json_members(settings), ',"rows":', array(case$d), ',"totalRows":', array(total_rows), "}")
}

# The lines that the driver writes for each analysis.
drive <- function(format, json, driver = "meta_driver") {
  input <- tempfile()
  writeLines(json, input, useBytes = TRUE)
  lines <- system2(file.path(Sys.getenv("EVIDENCED_BIN"), "tests/analysis", driver), format, stdin = input, stdout = TRUE)
  outputs <- split(lines[lines != "\f"], cumsum(lines == "\f")[lines != "\f"])
  stopifnot(is.null(attr(lines, "status")), length(outputs) == length(json))
  outputs
}
