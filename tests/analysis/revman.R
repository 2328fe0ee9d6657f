# revman.R KIND FIRST_SEED LAST_SEED
#
# Compares RevMan 5's conventions, and Mantel-Haenszel's random effects, with the R package meta.
suppressMessages(library(meta))
source("tests/analysis/compare.R")
settings.meta("RevMan5", quietly = TRUE)

agree_meta <- function(common, random, m, has_common_q = TRUE) {
  is_used <- is.finite(m$TE) & is.finite(m$seTE)
  agree("effects", common$rows[, c("yi", "vi")], c(m$TE[is_used], m$seTE[is_used]^2))
  if (!any(is_used)) return()
  of <- function(model) unlist(m[paste0(c("TE.", "seTE.", "statistic.", "pval.", "lower.", "upper."), model)])
  share <- function(weights) 100 * weights[is_used] / sum(weights[is_used])
  agree("common effect", common$fit[WALD], of("common"))
  agree("random effects", random$fit[WALD], of("random"))
  agree("weights", c(common$rows[, "weight"], random$rows[, "weight"]), c(share(m$w.common), share(m$w.random)))
  count("fits")
  if (sum(is_used) == 1) return()
  agree("heterogeneity", random$fit[c("QE", "QEp", "I2", "tau2")], with(m, c(Q, pval.Q, 100 * I2, tau2)))
  if (has_common_q) agree("Q", common$fit[c("QE", "QEp", "I2")], with(m, c(Q, pval.Q, 100 * I2)))
}

# meta adds 0.5 to the weights of a risk difference too. RevMan 5 adds it only in the numerator of the variance.
with_plain_weights <- function(m) {
  size <- function(added) with(m, (n.e + added) * (n.c + added) / (n.e + n.c + 2 * added))
  has_zero <- with(m, event.e == 0 | event.c == 0 | event.e == n.e | event.c == n.c)
  if (m$k < 2 || !any(has_zero)) return(m)
  w <- size(0)
  common <- metagen(weighted.mean(m$TE, w), sqrt(sum((size(has_zero) * m$seTE)^2)) / sum(w))
  q <- sum(((m$TE - common$TE) / m$seTE)^2)
  precision <- 1 / m$seTE^2
  tau2 <- max(0, (q - m$k + 1) / (sum(precision) - sum(precision^2) / sum(precision)))
  random <- metagen(m$TE, sqrt(m$seTE^2 + tau2), method.tau.ci = "")
  parts <- c("TE.", "seTE.", "statistic.", "pval.", "lower.", "upper.", "w.")
  m[paste0(parts, "common")] <- common[paste0(parts, "common")]
  m[paste0(parts, "random")] <- random[paste0(parts, "common")]
  m[c("w.common", "Q", "pval.Q", "I2", "tau2")] <- list(w, q, pchisq(q, m$k - 1, lower.tail = FALSE), max(0, 1 - (m$k - 1) / q), tau2)
  m
}

# meta subtracts two values of lgamma, which leaves three digits of 1 - (df - 2) / (df J^2) with a million participants.
with_precise_variances <- function(m) {
  df <- m$n.e + m$n.c - 2
  log_j <- log(2 * pi / df) / 2 - lbeta((df - 1) / 2, 1 / 2)
  precise <- sqrt(1 / m$n.e + 1 / m$n.c - m$TE^2 * expm1(log1p(-2 / df) - 2 * log_j))
  m$seTE <- ifelse(df > 10000, precise, m$seTE)
  m
}

# meta's exact SMD has the unbiased variance, which weights the test.
agree_asymmetry <- function(d, ours) {
  if (ours$egger[4] == 0) return()
  m <- with(d, metacont(n1, m1, s1, n2, m2, s2, sm = "SMD", exact.smd = TRUE, method.tau.ci = ""))
  agree("asymmetry", ours$egger[-1], with(metabias(with_precise_variances(m), method.bias = "Pustejovsky"), c(statistic, pval, df)))
  count("corrected_tests")
}

counts <- function(measure, models, ...) list(
  case = function(seed) random_case(seed, measure, is_plain = TRUE),
  json = function(case) as_json(case, models, revman = TRUE),
  check = function(case, ours) {
    m <- with(case$d, metabin(e1, n1, e2, n2, method.tau.ci = "", ...))
    agree_meta(ours[[1]], ours[[2]], if (measure == "RD") with_plain_weights(m) else m)
    agree("totals", ours[[1]]$fit[c("events1", "events2", "n1", "n2")], colSums(case$d[c("e1", "e2", "n1", "n2")]))
    count("zero_cells", any(case$d$e1 == 0))
    count("full_cells", any(case$d$e1 == case$d$n1))
  })

means <- function(measure) list(
  case = function(seed) {
    case <- random_case(seed, measure, is_plain = TRUE)
    case$d <- transform(case$d, sign = 1, m1 = abs(m1))
    case
  },
  json = function(case) c(as_json(case, c("FE", "DL"), revman = TRUE), as_json(case, "FE")),
  check = function(case, ours) {
    if (measure == "SMD") agree_asymmetry(case$d, ours[[3]])
    agree_meta(ours[[1]], ours[[2]], with(case$d, metacont(n1, m1, s1, n2, m2, s2, sm = measure, method.tau.ci = "")))
  })

kinds <- list(
  RR = counts("RR", c("MH", "MH random"), sm = "RR"),
  OR = counts("OR", c("MH", "MH random"), sm = "OR"),
  RD = counts("RD", c("MH", "MH random"), sm = "RD"),
  PETO = counts("PETO", c("FE", "DL"), sm = "OR", method = "Peto"),
  SMD = means("SMD"),
  ROM = means("ROM"),
  # By metafor's conventions, the sums take no 0.5 unless they must.
  uncorrected = list(
    case = function(seed) random_case(seed, c("RR", "OR")[seed %% 2 + 1], is_plain = TRUE),
    json = function(case) as_json(case, c("MH", "MH random")),
    check = function(case, ours) {
      m <- with(case$d, metabin(e1, n1, e2, n2, sm = case$measure, MH.exact = TRUE, method.tau.ci = ""))
      if (m$k > 1 && is.finite(m$TE.common) && isTRUE(m$seTE.common > 1e-9)) agree_meta(ours[[1]], ours[[2]], m, FALSE)
    }))

given <- commandArgs(TRUE)
kind <- kinds[[given[1]]]
cases <- lapply(given[2]:given[3], kind$case)
numbers <- our_numbers(lapply(cases, kind$json))
for (i in seq_along(cases)) checked(cases[[i]], kind$check(cases[[i]], numbers[[i]]))
count("sets", length(cases))
print_counts()
