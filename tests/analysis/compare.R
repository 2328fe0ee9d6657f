# What the comparisons share. Each prints its disagreements, and then a line of JSON that counts what it covered.
source("tests/analysis/cases.R")
options(warn = -1)
invisible(compiler::enableJIT(0)) # most functions here run too few times to repay it

seen <- c()
count <- function(what, n = 1) seen[what] <<- sum(seen[what], n, na.rm = TRUE)
print_counts <- function() cat("{", json_members(as.list(seen)), "}\n")

# Four decimals, or seven digits of a number above 500.
is_near <- function(ours, theirs, digits = 7) (abs(ours - theirs) < pmax(5e-5, 10^-digits * abs(theirs))) %in% TRUE

agree <- function(what, ours, theirs, digits = 7) {
  theirs <- as.numeric(theirs)
  if (length(ours) != length(theirs)) stop(what, ": ", length(ours), " values, but R has ", length(theirs))
  wrong <- !is_near(ours, theirs, digits)
  if (any(wrong)) stop(what, ": ", toString(paste(names(ours), ours, "is not", theirs)[wrong]))
  count("numbers", length(ours))
}

checked <- function(case, check) {
  tryCatch(check, error = function(error) cat(case$name, case$measure, conditionMessage(error), "\n"))
}

# The driver's results: for each case, a list with one for each of its lines.
our_numbers <- function(json) {
  results <- lapply(drive("numbers", unlist(json)), function(code) eval(parse(text = code)))
  split(unname(results), rep(seq_along(json), lengths(json)))
}

SHOWN <- paste0("shown", 1:3)
WALD <- c("b", "se", "zval", "pval", "ci.lb", "ci.ub")

# Against a fit of metafor's.
agree_regression <- function(ours, m, digits = 7) {
  agree("coefficients", ours$coefficients, unlist(m[WALD]), digits)
  agree("regression's tests", ours$fit[c("QM", "QMp", "QE", "QEp")], unlist(m[c("QM", "QMp", "QE", "QEp")]), digits)
  agree("residual variance", ours$fit[if (is.null(m$sigma2)) "tau2" else c("between", "within")],
        if (is.null(m$sigma2)) m$tau2 else m$sigma2, digits)
}

# Against the variables that an exported script leaves.
agree_small_studies <- function(ours, script) {
  agree("script's Begg", ours$begg, c(script$begg$tau, script$begg$pval))
  if (!isTRUE(ours$trim_fill$status == 0)) return(agree("script without trim and fill", 1, is.null(script$trimmed)))
  agree("script's imputed", c(ours$trim_fill$right, ours$trim_fill$k0), with(script$trimmed, c(side == "right", k0)))
  agree("script's trim and fill", ours$trim_fill$shown, script$shown(script$adjusted), 6)
}
