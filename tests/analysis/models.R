# models.R KIND FIRST_SEED LAST_SEED
#
# Compares one kind of statistic with metafor, on sets that are made for it.
suppressMessages(library(metafor))
source("tests/analysis/compare.R")

agree_total <- function(ours, m, statistics = WALD) agree("total", ours$fit[statistics], unlist(m[statistics]))

peto <- list(
  case = function(seed) random_case(seed, "PETO", is_plain = TRUE),
  json = function(case) as_json(case, "FE"),
  check = function(case, ours) {
    e <- effects(case)
    agree("effects", ours$rows[, c("yi", "vi")], c(e$yi, e$vi))
    if (nrow(e) == 0) return()
    agree_total(ours, do.call(rma.peto, arguments(case)[-1]), c(WALD, if (nrow(e) > 1) "QE"))
    count("zero_cells", any(case$d$e1 == 0))
    count("full_cells", any(case$d$e1 == case$d$n1))
  })

ratio_of_means <- list(
  case = function(seed) random_case(seed, "ROM", is_plain = TRUE),
  json = function(case) as_json(case, "DL"),
  check = function(case, ours) {
    e <- effects(case)
    agree("effects", ours$rows[, c("yi", "vi")], c(e$yi, e$vi))
    if (nrow(e) > 0) agree_total(ours, rma(e$yi, e$vi, method = "DL"), c(WALD, "tau2", "QE"))
  })

# One side has no events, or for an odds ratio only events.
one_sided <- list(
  case = function(seed) {
    case <- random_case(seed, c("RR", "OR", "IRR")[seed %% 3 + 1], is_plain = TRUE)
    side <- sample(1:2, 1)
    case$d[[paste0("e", side)]] <- if (case$measure == "OR" && chance(0.5)) case$d[[paste0("n", side)]] else 0
    case
  },
  json = function(case) as_json(case, "MH"),
  check = function(case, ours) {
    case$d <- case$d[effects(case)$row, ]
    if (nrow(case$d) == 0) return(agree("no total", ours$fit[["fitted"]], 0))
    m <- do.call(rma.mh, c(arguments(case), list(add = c(0.5, 0.5), to = c("only0", "only0"), drop00 = FALSE)))
    agree_total(ours, m)
    agree("weights", ours$rows[, "weight"], weights(m))
    count("corrected")
  })

exact <- list(
  case = function(seed) {
    case <- random_case(seed, if (seed %% 4 == 0) "IRLN" else "PLO", is_plain = TRUE)
    case$d[c("e1", if (case$measure == "PLO") "n1")] <- floor(case$d[c("e1", if (case$measure == "PLO") "n1")])
    if (chance(0.2)) case$d$e1 <- if (case$measure == "PLO" && chance(0.5)) case$d$n1 else 0
    case
  },
  json = function(case) as_json(case, "REML"),
  check = function(case, ours) {
    size <- case$d[[if (case$measure == "PLO") "n1" else "t1"]]
    cases <- case$d$e1
    test <- function(x, n) with(if (case$measure == "PLO") binom.test(x, n) else poisson.test(x, n), c(estimate, conf.int))
    for (i in which(case$measure == "PLO" | cases == 0)) agree("row", 1e3 * ours$rows[i, SHOWN], 1e3 * test(cases[i], size[i]))
    if (sum(cases) > 0 && (case$measure == "IRLN" || sum(cases) < sum(size))) return()
    agree("total", 1e3 * ours$fit[SHOWN], 1e3 * test(sum(cases), sum(size)))
    count("exact_totals")
  })

# `fit` takes variances to fix or start from, or NULL for metafor's own search. That climbs to the nearest maximum and stops
# early on a flat one. Unless it ends at our variances, metafor must find ours at least as likely, and is compared there.
likeliest <- function(fit, ours, variances) {
  m <- tryCatch(fit(NULL), error = function(error) NULL)
  count("agreed_from_own_start", !is.null(m) && all(is_near(ours, variances(m))))
  if (!is.null(m) && all(abs(ours - variances(m)) < 1e-7 * (1e-2 + ours))) return(m)
  again <- fit(unname(ours))
  stopifnot(is.null(m) || logLik(again) > logLik(m) - 1e-9)
  count("local_maxima", !is.null(m) && logLik(again) > logLik(m) + 1e-4)
  again
}

three_level_fit <- function(d, ours, mods = ~1) {
  fit <- function(sigma2) rma.mv(yi, vi, mods = mods, random = ~ 1 | study / row, data = d, sigma2 = sigma2)
  likeliest(fit, ours[c("between", "within")], function(m) m$sigma2)
}

with_effects <- function(case) {
  e <- effects(case)
  cbind(case$d[e$row, ], e[c("yi", "vi")])
}

three_levels <- list(
  case = nested_case,
  json = function(case) as_json(case, "three levels"),
  check = function(case, ours) {
    d <- with_effects(case)
    if (!anyDuplicated(d$study) || length(unique(d$study)) < 2) return(agree("no levels", ours$fit[["between"]], 0))
    m <- three_level_fit(d, ours$fit)
    agree_total(ours, m, c(WALD, "QE", "QEp"))
    agree("variances", ours$fit[c("between", "within")], m$sigma2)
    agree("prediction", ours$fit[c("pi.lb", "pi.ub")], unlist(unclass(predict(m))[c("pi.lb", "pi.ub")]))
    agree("weights", ours$rows[, "weight"], weights(m, type = "rowsum"))
    count("fits")
    count("both_variances", all(m$sigma2 > 1e-3))
    count("zero_variance", any(m$sigma2 < 1e-6))
  })

regression_fit <- function(d, case, mods, ours) {
  design <- model.matrix(mods, d)
  residuals <- qr.Q(qr(design), complete = TRUE)[, -seq_len(ncol(design)), drop = FALSE]
  same_study <- t(residuals) %*% outer(d$study, d$study, "==") %*% residuals
  has_levels <- diff(range(eigen(same_study, symmetric = TRUE)$values)) > 1e-6
  if (case$model == "three levels" && has_levels) return(three_level_fit(d, ours, mods))
  fit <- function(start, method = "REML") {
    rma(yi, vi, mods = mods, data = d, method = method, test = if (case$knha) "knha" else "z",
        control = list(tau2.init = start, threshold = 1e-10, stepadj = 0.5, maxiter = 500))
  }
  if (case$model %in% c("DL", "FE")) fit(NULL, case$model) else likeliest(fit, ours[["tau2"]], function(m) m$tau2)
}

regression <- list(
  case = function(seed) {
    case <- nested_case(seed)
    model <- sample(c("REML", "REML", "DL", "FE", "three levels"), 1)
    if (chance(0.05)) case$d$year <- 2000 - 3 * case$d$dose
    c(case, model = model, knha = model %in% c("REML", "DL") && chance(0.5), moderators = sample(3, 1))
  },
  json = function(case) as_json(case, case$model, case$knha, moderators = case$moderators),
  check = function(case, ours) {
    ours <- ours$regression
    names <- c("dose", "kind", "year")[seq_len(case$moderators)]
    d <- with_effects(case)
    d <- d[complete.cases(d[names]), ]
    agree("rows", ours$k, nrow(d))
    design <- if (all(lengths(lapply(d[names], unique)) > 1)) model.matrix(reformulate(names), d)
    agree("fitted", ours$fitted, !is.null(design) && nrow(d) > ncol(design) && qr(design)$rank == ncol(design))
    if (!ours$fitted) return(count("refusals"))
    m <- regression_fit(d, case, reformulate(names), ours$fit)
    agree_regression(ours, m)
    at <- matrix(colMeans(design)[-1], nrow(ours$line), ncol(design) - 1, byrow = TRUE)
    at[, 1] <- ours$line[, 1]
    agree("line", ours$line[, -1], unlist(unclass(predict(m, newmods = at))[c("pred", "ci.lb", "ci.ub")]))
    count("fits")
    count("three_levels", !is.null(m$sigma2))
    count("hartung_knapp", case$knha)
  })

given <- commandArgs(TRUE)
kind <- get(given[1])
cases <- lapply(given[2]:given[3], kind$case)
numbers <- our_numbers(lapply(cases, kind$json))
for (i in seq_along(cases)) checked(cases[[i]], kind$check(cases[[i]], numbers[[i]][[1]]))
count("sets", length(cases))
print_counts()
