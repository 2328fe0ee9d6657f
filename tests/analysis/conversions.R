# conversions.R FIRST_SEED LAST_SEED
#
# Pools reviews whose studies report one outcome in different ways, and compares each row, the total and the total
# without converted rows with metafor. Every fifth review's exported script is run too.
suppressMessages(library(metafor))
source("tests/analysis/compare.R")

# Results as a paper prints them: a line for each arm, or one for an estimate.
printed <- function(kind, value, n = NA, spread = NA, ..., time = "8 weeks", score = "") {
  d <- list(type = kind, arm = seq_along(value), value = value, n = n, spread = spread, time = time, score = score, ...)
  paste0('{"study":"STUDY",', json_members(d), "}")
}

of_means <- function(measure, m, s, n) {
  if (measure == "MN") return(escalc("MN", mi = m[1], sdi = s[1], ni = n[1]))
  escalc(measure, m1i = m[1], sd1i = s[1], n1i = n[1], m2i = m[2], sd2i = s[2], n2i = n[2])
}

of_counts <- function(measure, e, n) escalc(measure, ai = e[1], n1i = n[1], ci = e[2], n2i = n[2])
delta <- function(e, transf, ...) conv.delta(as.numeric(e$yi), as.numeric(e$vi), transf = transf, ...)
study <- function(results, e, converted = TRUE, skewed = FALSE, ...) {
  list(results = results, row = c(as.numeric(e$yi), as.numeric(e$vi), converted, skewed), ...)
}

# Studies of means, for an MD, an SMD or a single mean. `others` is the pooled SD of the studies that report theirs.
means_study <- function(kind, set, others = NULL) {
  n <- round(10^runif(2, 0.7, 3))
  m <- rnorm(2, 20, 3) * set$unit
  s <- runif(2, 2, 6) * set$unit
  sides <- if (set$measure == "MN") 1 else 1:2
  effect <- function(m, s) of_means(set$measure, m, s, n)
  if (kind %in% c("quartiles", "range", "five")) {
    widths <- matrix(runif(8, 0.5, 4), 2) * set$unit
    given <- list(min = m - widths[, 1] - widths[, 2], q1 = m - widths[, 1], q3 = m + widths[, 3],
                  max = m + widths[, 3] + widths[, 4])[switch(kind, quartiles = 2:3, range = c(1, 4), five = 1:4)]
    e <- do.call(conv.fivenum, c(given, list(median = m, n = n, test = FALSE)))
    return(study(do.call(printed, c(list("median", m, n, score = set$score), given)), effect(e$mean, e$sd),
                 skewed = any(attr(e$mean, "sig")[sides])))
  }
  if (kind %in% c("p", "t")) {
    # The SD is right if Student's test of these means with it gives the printed value.
    t <- diff(m) / (s[1] * sqrt(sum(1 / n)))
    test <- if (kind == "t") list(t = c(t, NA)) else list(p = c(NA, max(2 * pt(-abs(t), sum(n) - 2), 1e-200)))
    if (kind == "p" && test$p[2] == 1e-200) test <- list(t = c(t, NA))
    return(study(do.call(printed, c(list("continuous", m, n, score = set$score), test)), effect(m, s[c(1, 1)])))
  }
  if (kind %in% c("baseline", "change")) {
    before <- list(m = rnorm(2, 25, 3) * set$unit, s = runif(2, 2, 6) * set$unit)
    e <- escalc("MC", m1i = m, m2i = before$m, sd1i = s, sd2i = before$s, ni = n, ri = rep(set$r, 2))
    change <- as.numeric(e$yi) + if (kind == "change") rnorm(2) * set$unit else 0
    results <- c(printed("continuous", m, n, s), printed("continuous", before$m, n, before$s, time = "Baseline"),
                 if (kind == "change") printed("continuous", change, n, score = "change"))
    return(study(results, effect(change, sqrt(as.numeric(e$vi) * n))))
  }
  if (kind == "borrowed") return(study(printed("continuous", m, n, score = set$score), effect(m, rep(others, 2))))
  study(printed("continuous", m, n, s, score = set$score), effect(m, s), FALSE, df = n[sides] - 1, sd = s[sides])
}

# From an SMD and its variance.
from_d <- function(measure, d, n = c(1, 1)) {
  switch(measure, SMD = d, OR = delta(d, transf.dtolnor.logis),
         ZCOR = delta(d, function(d) transf.rtoz(d / sqrt(d^2 + sum(n)^2 / prod(n)))))
}

from_ratio <- function(e, from, set) {
  p <- set$risk
  if (is.na(p) || from == set$measure) return(e)
  if (from == "OR" && set$measure == "RR") return(delta(e, function(x) log(transf.lnortorr(x, p))))
  delta(e, function(x) {
    q <- switch(from, OR = plogis(qlogis(p) + x), RR = p * exp(x), HR = 1 - (1 - p)^exp(x))
    switch(set$measure, OR = qlogis(q) - qlogis(p), RR = log(q / p), HR = log(log(1 - q) / log(1 - p)))
  })
}

other_study <- function(kind, set) {
  n <- round(10^runif(2, 1.3, 3))
  measure <- set$measure
  is_ratio <- measure %in% c("OR", "RR", "HR")
  signed <- function(e) list(yi = as.numeric(e$yi) * set$sign, vi = e$vi)
  if (kind == "counts") {
    events <- if (measure == "HR") round(n * runif(2, 0.2, 0.4)) else c(rbinom(1, n[1], 0.1), 1 + rbinom(1, n[2] - 2, 0.2))
    results <- printed("dichotomous", events, n)
    if (measure == "HR") return(study(results, from_ratio(of_counts("RR", events, n), "RR", set)))
    if (is_ratio) return(study(results, of_counts(measure, events, n), FALSE, events = events, n = n))
    return(study(results, signed(from_d(measure, of_counts("OR2DL", events, n), n))))
  }
  if (kind == "scores") {
    m <- rnorm(2, 20, 2)
    s <- runif(2, 2, 6)
    e <- if (measure == "OR") of_means("D2ORL", m, s, n)
         else from_d(measure, escalc("SMD", m1i = m[1], sd1i = s[1], n1i = n[1], m2i = m[2], sd2i = s[2], n2i = n[2], correct = FALSE), n)
    return(study(printed("continuous", m, n, s), signed(e)))
  }
  if (kind == "correlation") {
    r <- runif(1, -0.8, 0.8)
    results <- printed("correlation", r, n[1])
    if (measure == "ZCOR") return(study(results, escalc("ZCOR", ri = r, ni = n[1]), FALSE))
    return(study(results, signed(from_d(measure, delta(escalc("COR", ri = r, ni = n[1]), transf.rpbtod)))))
  }
  # A reported estimate, with its standard error or only its p value.
  value <- runif(1, -1, 0.8)
  p <- if (chance(0.3)) 10^runif(1, -8, -0.05) else NA
  e <- if (is.na(p)) list(yi = value, vi = runif(1, 0.01, 0.3)) else conv.wald(out = value, pval = p)
  results <- printed(kind, value, spread = if (is.na(p)) sqrt(e$vi) else NA, p = p)
  count("estimates_with_p", !is.na(p))
  if (kind == measure) return(study(results, e, !is.na(p)))
  if (is_ratio && kind != "SMD") return(study(results, from_ratio(e, kind, set)))
  study(results, signed(from_d(measure, if (kind == "OR") delta(e, transf.lnortod.logis) else e)))
}

medians <- c("quartiles", "range", "five")
of_scores <- c("reported", medians, "p", "t", "borrowed", "baseline", "change")
sources <- list(MD = of_scores, SMD = c(of_scores, "counts", "correlation", "OR", "SMD"), MN = setdiff(of_scores, c("p", "t")),
                OR = c("counts", "scores", "correlation", "OR", "RR", "HR", "SMD"), RR = c("counts", "OR", "RR", "HR"),
                HR = c("counts", "OR", "RR", "HR"), ZCOR = c("correlation", "counts", "scores", "OR", "SMD"))

definition_of <- function(set) {
  sides <- switch(set$measure, MN = '"interventionId":"D","singleMean":true,', ZCOR = "", '"interventionId":"D","comparatorId":"P",')
  paste0('{"name":"A","formId":"00000000-0000-4000-8000-000000000001","outcomes":["Outcome"],"times":["8 weeks"],', sides,
         '"measure":"', switch(set$measure, MN = "MD", ZCOR = "correlation", set$measure), '","model":"', set$model, '",',
         if (set$score != "") '"score":"change","better":"lower","changes":[{"better":"lower"}],',
         '"conversions":{"medians":true,"tests":true,"otherStudies":true,"otherMeasures":true,"otherRatios":true,',
         if (!is.na(set$risk)) sprintf('"comparatorRisk":"%.2f",', set$risk),
         sprintf('"changeCorrelation":"%.2f","signs":[{"reversed":%s}]}}', set$r, tolower(set$sign < 0)))
}

review_of <- function(seed) {
  set.seed(seed)
  measure <- names(sources)[seed %% length(sources) + 1]
  has_means <- measure %in% c("MD", "SMD", "MN")
  set <- list(name = paste("seed", seed), measure = measure, unit = 10^sample(-1:2, 1), r = round(runif(1, -0.5, 0.95), 2),
              score = if (has_means && chance(0.35)) "change" else "", sign = sample(c(1, -1), 1),
              risk = if (chance(0.6)) round(runif(1, 0.02, 0.35), 2) else NA,
              model = if (measure == "RR" && chance(0.5)) "mantelHaenszel" else "derSimonianLaird")
  possible <- if (set$score == "") setdiff(sources[[measure]], c("baseline", "change")) else intersect(sources[[measure]], of_scores)
  kinds <- c(rep(possible[1], sample(1:2, 1)), sample(possible, sample(1:5, 1), TRUE))
  kinds <- kinds[order(kinds == "borrowed")]
  set$studies <- list()
  for (kind in kinds) {
    donors <- lapply(c(df = "df", sd = "sd"), function(what) unlist(lapply(set$studies, `[[`, what)))
    others <- with(donors, sqrt(weighted.mean(sd^2, df)))
    set$studies <- c(set$studies, list(if (kind %in% of_scores) means_study(kind, set, others) else other_study(kind, set)))
    count(kind)
  }
  results <- Map(function(each, at) sub("STUDY", at, each$results), set$studies, seq_along(kinds))
  set$json <- paste0("{", json_members(list(definition = definition_of(set))), ',"results":[', paste(unlist(results), collapse = ","), "]}")
  set
}

# Mantel-Haenszel needs counts in every row.
fit_of <- function(studies, model) {
  rows <- t(sapply(studies, `[[`, "row"))
  if (model != "mantelHaenszel") return(rma(rows[, 1], rows[, 2], method = "DL"))
  if (any(sapply(studies, function(each) is.null(each$events)))) return(rma(rows[, 1], rows[, 2], method = "FE"))
  cells <- t(sapply(studies, function(each) c(each$events, each$n)))
  if (sum(cells[, 1]) == 0) return(NULL) # undefined: models.R has that case
  count("mantel_haenszel")
  rma.mh(measure = "RR", ai = cells[, 1], ci = cells[, 2], n1i = cells[, 3], n2i = cells[, 4])
}

agree_fit <- function(what, ours, m) if (!is.null(m)) agree(what, ours, unlist(m[names(ours)]), 6)

check_review <- function(set, ours, code) {
  rows <- t(sapply(set$studies, `[[`, "row"))
  agree("rows", ours$rows, rows, 6)
  agree_fit("total", ours$fit, fit_of(set$studies, set$model))
  agree("has another total", !is.null(ours$unconverted), any(rows[, 3] == 0) && any(rows[, 3] == 1))
  if (!is.null(ours$unconverted)) agree_fit("without", ours$unconverted, fit_of(set$studies[rows[, 3] == 0], set$model))
  count("sets")
  count("totals_without", !is.null(ours$unconverted))
  count("skewed", sum(rows[, 4]))
  if (is.null(code)) return()
  script <- new.env(parent = as.environment("package:metafor"))
  suppressMessages(capture.output(eval(parse(text = code), script)))
  agree("script's rows", ours$rows[, c("yi", "vi")], c(script$rows$yi, script$rows$vi), 6)
  agree("script's total", ours$fit, unlist(script$fit[names(ours$fit)]), 6)
  agree("script's total without", ours$unconverted, unlist(script$unconverted[names(ours$fit)]), 6)
  count("scripts")
}

seeds <- as.integer(commandArgs(TRUE))
sets <- lapply(seeds[1]:seeds[2], review_of)
json <- sapply(sets, `[[`, "json")
numbers <- drive("numbers", json, "conversion_driver")
scripts <- drive("script", json, "conversion_driver")
for (i in seq_along(sets)) {
  checked(sets[[i]], check_review(sets[[i]], eval(parse(text = numbers[[i]])), if (i %% 5 == 0) scripts[[i]]))
}
print_counts()
