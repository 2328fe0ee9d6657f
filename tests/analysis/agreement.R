# agreement.R published | bimodal | FIRST_SEED LAST_SEED
#
# Compares the C statistics with metafor, and prints each disagreement and then what the cases covered.
# Each case is fitted under every model. Its exported script, which adds subgroups and leave-one-out, runs under one.
suppressMessages(library(metafor))
source("tests/analysis/cases.R")
options(warn = -1)

seen <- c()
count <- function(what, n = 1) seen[what] <<- sum(seen[what], n, na.rm = TRUE)

# Four decimals, or seven digits of a number above 500.
agree <- function(what, ours, theirs) {
  theirs <- as.numeric(theirs)
  if (length(ours) != length(theirs)) stop(what, ": ", length(ours), " values, but metafor has ", length(theirs))
  wrong <- !(abs(ours - theirs) < pmax(5e-5, 1e-7 * abs(theirs))) %in% TRUE
  if (any(wrong)) stop(what, ": ", toString(paste(names(ours), ours, "is not", theirs)[wrong]))
  count("numbers", length(ours))
}

is_fitted <- function(m) isTRUE(m$se > 1e-9)
is_random <- function(m) m$method %in% c("REML", "DL") && m$k > 1

agree_fit <- function(what, ours, m) {
  agree(what, ours["fitted"], is_fitted(m))
  if (!is_fitted(m)) return()
  # With one informative table, rma.mh reports a Q on no degrees of freedom.
  has_q <- m$method == "DL" || m$method == "REML" || sum(!is.na(m$yi)) > 1
  statistics <- c("b", "se", "zval", "pval", "ci.lb", "ci.ub", "tau2", if (has_q) c("QE", "QEp", "I2"))
  agree(what, ours[statistics], unlist(m[statistics]))
}

agree_intervals <- function(ours, m, profile = confint(m, control = list(tau2.max = 1e12, tol = 1e-14))) {
  if (!is_random(m)) return()
  agree("Q-profile", ours[c("tau2.lb", "tau2.ub")], profile$random[1, 2:3])
  agree("prediction", ours[c("pi.lb", "pi.ub")], unlist(unclass(predict(m))[c("pi.lb", "pi.ub")]))
}

arguments <- function(case) {
  c(list(measure = case$measure), with(case$d, switch(case$measure,
    RR = , OR = , RD = list(ai = e1, n1i = n1, ci = e2, n2i = n2),
    MD = , SMD = list(m1i = m1, sd1i = s1, n1i = n1, m2i = m2, sd2i = s2, n2i = n2),
    IRR = list(x1i = e1, t1i = t1, x2i = e2, t2i = t2),
    PLO = list(xi = e1, ni = n1),
    IRLN = list(xi = e1, ti = t1),
    ZCOR = list(ri = cor, ni = n1))))
}

# Of each experiment, without the script.
effects <- function(case) {
  d <- case$d
  is_reported <- if (is.null(d$se)) logical(nrow(d)) else !is.na(d$se)
  e <- data.frame(row = d$row, yi = NA, vi = NA)
  if (!all(is_reported)) e[c("yi", "vi")] <- lapply(do.call(escalc, arguments(case)), as.numeric)
  if (case$measure %in% c("RR", "OR", "IRR")) e$yi[d$e1 + d$e2 == 0] <- NA
  if (any(is_reported)) e[is_reported, c("yi", "vi")] <- cbind(d$estimate, d$se^2)[is_reported, ]
  if (!is.null(d$sign)) e$yi <- e$yi * d$sign
  na.omit(e)
}

# metafor climbs to the nearest maximum. Ours is used as its start only if metafor itself finds it more likely.
reference_fit <- function(e, model, knha, our_tau2) {
  test <- if (knha && diff(range(e$yi)) > 1e-12) "knha" else "z"
  control <- list(threshold = 1e-9 * (our_tau2 + min(e$vi)), stepadj = 0.5, maxiter = 1e4)
  fit <- function(...) rma(e$yi, e$vi, method = model, test = test, control = modifyList(control, list(...)))
  m <- tryCatch(fit(), error = function(error) fit(stepadj = 0.1))
  if (model != "REML" || abs(m$tau2 - our_tau2) < 1e-4 * (our_tau2 + min(e$vi))) return(m)
  higher <- fit(tau2.init = our_tau2)
  stopifnot(logLik(higher) > logLik(m))
  count("local_maxima", !knha)
  higher
}

check_model <- function(case, e, model, knha, ours) {
  m <- if (model == "MH") do.call(rma.mh, arguments(case)) else reference_fit(e, model, knha, ours$fit[["tau2"]])
  agree_fit(model, ours$fit, m)
  count("fits")
  if (!is_fitted(m)) return()
  agree_intervals(ours$fit, m)
  agree("weights", ours$rows[, "weight"], if (model == "MH") rowsum(weights(m), case$d$row)[paste(e$row), ] else weights(m))
}

# Returns the script's rows.
check_script <- function(code, ours) {
  script <- new.env()
  suppressMessages(capture.output(eval(parse(text = code), script)))
  count("scripts")
  if (is.null(ours$rows)) return(NULL)
  agree("script's effects", ours$rows[, c("yi", "vi")], c(script$rows$yi, script$rows$vi))
  agree_fit("script", ours$fit, script$fit)
  agree_intervals(ours$fit, script$fit, script$profile)
  for (part in c("without", "subtotals")) {
    agree(part, NROW(ours[[part]]), length(script[[part]]))
    for (i in seq_along(script[[part]])) agree_fit(part, ours[[part]][i, ], script[[part]][[i]])
  }
  for (i in seq_along(script$subtotals)) agree_intervals(ours$subtotals[i, ], script$subtotals[[i]])
  if (length(Filter(is_fitted, script$subtotals)) > 1) {
    agree("subgroup test", ours$between, with(script$between, c(QE, QEp, k - 1)))
    count("subgroup_tests")
  }
  if (nrow(script$rows) >= 10 && is_fitted(script$fit) && sd(script$rows$yi) > 1e-12) {
    agree("Egger", ours$egger, with(script$egger, c(coef(fit)[2], zval, pval, dfs)))
    count("egger_tests")
  }
  script$rows
}

check_case <- function(case, plan, results, code) {
  script_rows <- check_script(code, results[[plan$scripted]])
  e <- effects(case)
  agree("estimable rows", NROW(results[[1]]$rows), length(unique(e$row)))
  if (nrow(e) == 0) return()
  if (anyDuplicated(case$d$row)) e <- script_rows
  agree("effects", results[[1]]$rows[, c("yi", "vi")], c(e$yi, e$vi))
  for (i in seq_along(results)) check_model(case, e, plan$model[i], plan$knha[i], results[[i]])
  count("one_study", nrow(e) == 1)
  count("two_studies", nrow(e) == 2)
  count("zero_cells", any(case$d$e1 == 0))
  count("zero_tau2", nrow(e) > 1 && results[[1]]$fit[["tau2"]] == 0)
  count("extreme_weights", max(e$vi) / min(e$vi) > 1e3)
  count("combined", anyDuplicated(case$d$row) > 0)
}

plan_of <- function(case, number) {
  has_counts <- case$measure %in% c("RR", "OR", "RD", "IRR") && all(is.na(case$d$se))
  model <- c("REML", "REML", "DL", "DL", "FE", if (has_counts) "MH")
  list(model = model, knha = seq_along(model) %in% c(2, 4), scripted = number %% length(model) + 1)
}

given <- commandArgs(TRUE)
cases <- switch(given[1], published = published_cases(), bimodal = bimodal_cases(), lapply(given[1]:given[2], random_case))
plans <- Map(plan_of, cases, if (length(given) == 1) seq_along(cases) else given[1]:given[2])
json <- Map(function(case, plan) as_json(case, plan$model, plan$knha), cases, plans)
scripted <- mapply(function(lines, plan) lines[plan$scripted], json, plans)
numbers <- split(drive("numbers", unlist(json)), rep(seq_along(json), lengths(json)))
scripts <- drive("script", scripted)
for (format in c("forest", "funnel", "csv", "methods")) {
  stopifnot(!grepl("(?<![a-z])(nan|inf)(?![a-z])", unlist(drive(format, scripted)), perl = TRUE, useBytes = TRUE))
}
for (i in seq_along(cases)) {
  results <- lapply(numbers[[i]], function(code) eval(parse(text = code)))
  tryCatch(check_case(cases[[i]], plans[[i]], results, scripts[[i]]),
           error = function(error) cat(cases[[i]]$name, cases[[i]]$measure, conditionMessage(error), "\n"))
}
count("sets", length(unique(sapply(cases, `[[`, "name"))))
cat("{", json_members(as.list(seen)), "}\n")
