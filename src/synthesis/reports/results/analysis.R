# Draws a forest plot for each outcome, time and comparison in effects.csv, with a random-effects model (REML).
#
#   install.packages("metafor")       once, in R
#   Rscript analysis.R [effects.csv]  writes forest-plots.pdf and pooled.csv
#
# This is a starting point: adapt it to your protocol, and read left-out.csv first.
# Results that cannot be pooled as they are get a note, under the plot and in pooled.csv.
# So do the included studies in left-out.csv, if that file is beside effects.csv.

suppressPackageStartupMessages(library(metafor))

DICHOTOMOUS <- "RR" # or "OR", "RD"
CONTINUOUS <- "MD"  # or "SMD". Results in different units get separate plots unless this is "SMD".
# Arms to pool under one name, such as list(Control = c("Placebo", "Usual care"), Statin = c("Lovastatin", "Pravastatin")).
SAME_ARMS <- list()
# The direction of benefit of scales, in place of the column `better`, such as c("SF-36" = "higher", "VAS" = "lower").
BETTER <- c()
# A fall of 8 may be printed as -8 or as an improvement of 8. To pool a study's changes with final scores, give 1 if they
# are follow-up minus baseline, or -1 if they are the reverse, such as c("Lund 2020" = 1, "Berg 2019" = -1).
CHANGE_SIGN <- c()
# ROBINS-I advises against pooling results at critical risk of bias. TRUE pools them anyway.
POOL_CRITICAL <- FALSE
# Does `subgroup` name experiments, each with its own arms? The download sets this from the form.
EXPERIMENTS <- FALSE
stopifnot(BETTER %in% c("lower", "higher"), CHANGE_SIGN %in% c(1, -1))

read_effects <- function(path) {
  texts <- c("study", "outcome", "time", "subgroup", "treatment", "control", "type", "study_id",
             "design", "unit", "better", "score", "measure", "adjusted_for", "retracted", "critical_risk")
  d <- read.csv(path, colClasses = "character", encoding = "UTF-8", na.strings = NULL, check.names = FALSE)
  names(d)[1] <- "study" # it may start with a byte order mark
  if (nrow(d) == 0) stop(path, " has no results. left-out.csv says why.", call. = FALSE)
  d[setdiff(c(texts, "cluster_size", "icc", "yi", "vi"), names(d))] <- ""
  numbers <- setdiff(names(d), texts)
  d[numbers] <- lapply(d[numbers], type.convert, as.is = TRUE)
  measures <- c(dichotomous = DICHOTOMOUS, continuous = CONTINUOUS, median = "median", rate = "IRR",
                proportion = "PLO", incidence = "IRLN", correlation = "ZCOR", diagnostic = "DOR")
  for (scale in names(BETTER)) d$better[tolower(d$unit) == tolower(scale)] <- BETTER[[scale]]
  d$measure <- ifelse(d$type == "estimate", d$measure, measures[d$type])
  d
}

# What the effect table lacks of the included studies. A table with another name may be from another export.
read_left_out <- function(effects_path) {
  path <- file.path(dirname(effects_path), "left-out.csv")
  if (basename(effects_path) != "effects.csv" || !file.exists(path)) return(NULL)
  d <- read.csv(path, colClasses = "character", encoding = "UTF-8", na.strings = NULL, check.names = FALSE)
  names(d)[1] <- "study"
  d[!d$reason %in% c("notIncluded", "removed", "linked", "noJudgement"), ]
}

# A row without an outcome or a time concerns all of them.
left_out_note <- function(left_out, outcome, time) {
  concerns <- function(names, name) tolower(names) %in% c("", tolower(name))
  studies <- unique(left_out$study[concerns(left_out$outcome, outcome) & concerns(left_out$time, time)])
  if (length(studies) > 0) paste("Results are missing (see left-out.csv):", joined(studies))
}

joined <- function(parts, by = ", ") paste(unique(parts[parts != ""]), collapse = by)
distinct <- function(names) names[names != "" & !duplicated(tolower(names))]
# The rows with equal keys, in the order of the file.
parts_of <- function(d, ...) {
  key <- paste(..., sep = "\r")
  unname(split(d, match(key, key)))
}
each_part <- function(parts, f, ...) do.call(rbind, lapply(parts, f, ...))

noted <- function(d, rows, note) {
  d$note[rows] <- vapply(d$note[rows], function(earlier) joined(c(earlier, note)), "")
  d
}

declined <- function(d, rows, reason) {
  rows <- rows & d$pooled
  d$pooled[rows] <- FALSE
  d$note[rows] <- paste("not pooled:", reason)
  d
}

# Which rows go in one plot.

# "Aspirin 75 mg" and "High-dose aspirin" are one kind of treatment. "Low fat diet" has no dose.
without_dose <- function(arm) {
  amount <- "[0-9.]+( ?(([mnu\u00b5\u03bc]|mc)?g|ml|iu|%)(/[^ ,()]*)?)?"
  level <- "(low|mid|medium|high)"
  dose <- sprintf("(?i)(?<![^ ,()])(%s|(%s[ -])?(dose|arm|group)|%s\\)?$)(?![^ ,()])", amount, level, level)
  trimws(gsub("[ ,()]+", " ", gsub(dose, "", arm, perl = TRUE)))
}

kind_of <- function(arm) {
  for (spelling in c(arm, without_dose(arm)))
    for (name in names(SAME_ARMS)) if (tolower(spelling) %in% tolower(SAME_ARMS[[name]])) return(name)
  without_dose(arm)
}

# Splits a plot whose rows differ in `by`. Rows that do not state it stay with the others only if those agree.
split_plot <- function(d, by, wording) {
  if (length(distinct(by)) < 2) return(d)
  by <- ifelse(by == "", "(not stated)", by)
  d$variant <- paste0(d$variant, ifelse(d$variant == "", "", ", "), sprintf(wording, by))
  d
}

by_comparator <- function(d) split_plot(d, d$control_kind, "against %s")

# Treatments that a study itself tells apart, such as a drug and a sham operation, are not one intervention.
by_treatment <- function(d) {
  named <- d[d$treatment != "", ]
  kinds <- unique(data.frame(named$study_id, named$subgroup, named$control, tolower(named$treatment_kind)))
  if (anyDuplicated(kinds[1:3]) == 0) return(d)
  unnamed <- d$treatment_kind == ""
  split_plot(d, ifelse(unnamed, joined(d$treatment[unnamed], " + "), d$treatment_kind), "%s")
}

# Only a standardised difference can be reversed.
by_direction <- function(d) if (d$measure[1] == "SMD") d else split_plot(d, d$better, "%s is better")

plots_of <- function(d) split(d, with(d, paste(outcome, time, measure, tolower(variant), sep = "\r")))

with_variants <- function(d) {
  # Differences need one unit. Standardised ones must not mix changes with final scores (Cochrane Handbook, 10.5.2).
  d$variant <- ifelse(d$measure %in% c("MD", "IRLN"), d$unit, ifelse(d$measure == "SMD" & d$score == "change", "change", ""))
  d$treatment_kind <- vapply(d$treatment, kind_of, "")
  d$control_kind <- vapply(d$control, kind_of, "")
  d$control_kind <- ifelse(d$control_kind == "", d$control, d$control_kind)
  d$row <- seq_len(nrow(d))
  for (rule in c(by_comparator, by_treatment, by_direction)) d <- each_part(unname(plots_of(d)), rule)
  d[order(d$row), ]
}

# From the rows of a plot to one effect for each study.

without_unusable <- function(d) {
  raw <- d$type != "estimate"
  d <- declined(d, d$critical_risk == "true" & !POOL_CRITICAL, "critical risk of bias (see POOL_CRITICAL in analysis.R)")
  d <- declined(d, d$type == "median", "medians")
  d <- declined(d, raw & d$design == "crossover", "crossover trial without a paired estimate")
  d <- declined(d, d$type == "dichotomous" & d$design == "caseControl" & d$measure != "OR",
                "the counts of a case-control study give only an odds ratio (see DICHOTOMOUS in analysis.R)")
  d <- declined(d, raw & d$design == "cluster" & is.na(d$cluster_size * d$icc), "cluster trial without cluster size or ICC")
  d <- declined(d, !raw & d$measure == "RD" & abs(d$yi) > 1, "a risk difference that is not a proportion")
  finals <- d$study_id[d$pooled & d$score != "change"]
  unsigned <- d$score == "change" & !d$study %in% names(CHANGE_SIGN) & !d$study_id %in% finals
  d <- declined(d, unsigned & length(finals) > 0, "the direction of its change is not stated (see CHANGE_SIGN in analysis.R)")
  stated <- d$better != ""
  unclear <- length(distinct(d$better)) > 1 | (any(stated) & !tolower(d$unit) %in% c("", tolower(d$unit[stated])))
  declined(d, d$measure == "SMD" & !stated & unclear, "the direction of its scale is not stated (see BETTER in analysis.R)")
}

# One study. Nobody counts twice: its whole sample comes before its subgroups, its estimate before its arms, and its
# final score before its change.
without_repeats <- function(s) {
  repeated <- function(...) {
    key <- paste(s$pooled, s$type, s$subgroup, s$score, s$unit, ...)
    s$type == "estimate" & key %in% key[duplicated(key)]
  }
  s <- declined(s, repeated(s$treatment, s$control), "estimates with different covariates (keep one row)")
  s <- declined(s, repeated(s$control), "estimates that share a control")
  s <- declined(s, repeated(s$treatment), "estimates that share a treatment arm")
  rank <- ifelse(s$pooled, 4 * (s$subgroup != "") + 2 * (s$type != "estimate") + (s$score == "change"), Inf)
  experiment <- paste(rank, s$subgroup, s$control)
  scale <- tolower(paste(s$unit, s$score))
  again <- rank > min(rank) | scale != scale[match(experiment, experiment)] | duplicated(paste(experiment, scale, s$treatment))
  s <- declined(s, again, "a further result of the same study")
  treated <- paste(s$subgroup, s$treatment)[s$pooled & s$treatment != s$control]
  declined(s, paste(s$subgroup, s$control) %in% treated, "its control is the treatment of another row")
}

# One study. Nothing says whether its subgroups are "Men" and "Women", or "All" and "Men", or "crude" and "adjusted".
without_overlaps <- function(s) {
  overlaps <- function(i) {
    same <- function(arm) arm == "" | arm[i] == "" | arm == arm[i]
    shared <- switch(s$type[i],
      dichotomous = , continuous = , rate = !EXPERIMENTS & same(s$control),
      estimate = same(s$treatment) | same(s$control),
      same(s$treatment))
    any(s$pooled & s$subgroup != s$subgroup[i] & shared)
  }
  declined(s, vapply(seq_len(nrow(s)), overlaps, TRUE), "subgroups that may share participants (keep one row)")
}

# Arms that share a control become one, before any correction for zero cells (sections 23.3.4 and 6.5.2.10).
combined_arms <- function(arms) {
  r <- arms[1, ]
  if (nrow(arms) == 1) return(r)
  counts <- intersect(c("ai", "n1i", "x1i", "t1i"), names(arms))
  r[counts] <- lapply(arms[counts], sum)
  r$m1i <- sum(arms$n1i * arms$m1i) / r$n1i
  r$sd1i <- sqrt(sum((arms$n1i - 1) * arms$sd1i^2 + arms$n1i * (arms$m1i - r$m1i)^2) / (r$n1i - 1))
  r$label <- r$study
  noted(r, 1, paste0("arms combined (", joined(arms$treatment, " + "), ")"))
}

effect_of <- function(r) {
  e <- switch(r$type,
    dichotomous = escalc(r$measure, ai = r$ai, n1i = r$n1i, ci = r$ci, n2i = r$n2i),
    continuous = escalc(r$measure, m1i = r$m1i, sd1i = r$sd1i, n1i = r$n1i, m2i = r$m2i, sd2i = r$sd2i, n2i = r$n2i),
    rate = escalc("IRR", x1i = r$x1i, t1i = r$t1i, x2i = r$x2i, t2i = r$t2i),
    proportion = escalc("PLO", xi = r$xi, ni = r$ni),
    incidence = escalc("IRLN", xi = r$xi, ti = r$ti),
    correlation = escalc("ZCOR", ri = r$ri, ni = r$ni),
    diagnostic = escalc("OR", ai = r$tp, bi = r$fn, ci = r$fp, di = r$tn),
    estimate = r)
  if (r$type == "dichotomous" && r$measure == "RD") e$yi <- r$ai / r$n1i - r$ci / r$n2i # only its variance takes 0.5
  as.numeric(c(e$yi, e$vi))
}

# The two columns of numbers in the plot.
counts_of <- function(r) {
  shown <- function(...) trimws(formatC(as.numeric(c(...)), digits = 4, format = "fg"))
  switch(r$type,
    dichotomous = , diagnostic = paste0(shown(r$ai, r$ci), "/", shown(r$n1i, r$n2i)),
    continuous = paste0(shown(r$m1i, r$m2i), " (", shown(r$sd1i, r$sd2i), "), ", shown(r$n1i, r$n2i)),
    rate = paste0(shown(r$x1i, r$x2i), "/", shown(r$t1i, r$t2i)),
    proportion = shown(r$xi, r$ni), incidence = shown(r$xi, r$ti), correlation = shown(r$ri, r$ni),
    c("", ""))
}

group_counts <- function(d) intersect(c("xi", "ni", "ti"), names(d))

# The rows of one experiment as one, with yi and vi. `better` is the plot's direction of benefit.
with_effect <- function(arms, better) {
  r <- combined_arms(arms)
  r[c("yi", "vi")] <- as.list(tryCatch(effect_of(r), error = function(e) c(NA, NA)))
  r[c("counts1", "counts2")] <- as.list(counts_of(r))
  if (r$type == "estimate") {
    r <- noted(r, r$design %in% c("cluster", "crossover"), "check that the estimate allows for the design")
  } else if (r$design == "cluster") {
    design_effect <- 1 + (r$cluster_size - 1) * r$icc # section 23.1.5
    r$vi <- r$vi * design_effect
    r[group_counts(r)] <- r[group_counts(r)] / design_effect
    r <- noted(r, 1, "cluster trial, variance multiplied by the design effect")
  }
  if (r$score == "change" && isTRUE(CHANGE_SIGN[r$study] == -1)) {
    r$yi <- -r$yi
    r <- noted(r, 1, "sign reversed, because its change is baseline minus follow-up")
  }
  if (!r$better %in% c("", better)) {
    r$yi <- -r$yi
    r <- noted(r, 1, paste("sign reversed, because", r$better, "is better on its scale"))
  }
  events <- switch(r$type, dichotomous = r$ai + r$ci, rate = r$x1i + r$x2i, NA)
  r <- declined(r, events %in% 0 && r$measure != "RD", "no events in either arm") # section 10.4.4.2
  r <- declined(r, r$type == "dichotomous" && r$measure == "OR" && isTRUE(events == r$n1i + r$n2i), "everybody had the event")
  declined(r, !(is.finite(r$yi) && is.finite(r$vi) && r$vi > 0), "no effect size or variance")
}

# A paper counts once: its experiments are averaged with inverse-variance weights.
combined_experiments <- function(s) {
  r <- s[1, ]
  r$label <- r$study
  if (nrow(s) == 1) return(r)
  r[c("yi", "vi", "note")] <- list(weighted.mean(s$yi, 1 / s$vi), 1 / sum(1 / s$vi), joined(s$note))
  r[group_counts(r)] <- lapply(s[group_counts(r)], sum)
  r[c("comparisons", "counts1", "counts2")] <- list(nrow(s), paste(nrow(s), "comparisons"), "")
  r
}

# At most one pooled row, and the study's rows that are not pooled.
study_rows <- function(s, better) {
  s$label <- if (nrow(s) > 1) apply(s[c("study", "treatment", "subgroup")], 1, joined) else s$study
  s <- without_overlaps(without_repeats(s))
  p <- s[s$pooled, ]
  if (nrow(p) == 0) return(s)
  # Two controls may have one name, and a single group has none.
  control <- do.call(paste, p[intersect(c("control", "ci", "n2i", "m2i", "sd2i", "x2i", "t2i"), names(p))])
  alone <- ifelse(p$type %in% c("dichotomous", "continuous", "rate"), 0, p$row)
  p <- each_part(parts_of(p, p$subgroup, control, alone), with_effect, better)
  rbind(if (any(p$pooled)) combined_experiments(p[p$pooled, ]), p[!p$pooled, ], s[!s$pooled, ])
}

# Plots and their notes.

is_ratio <- function(measure) measure %in% c("RR", "OR", "HR", "IRR", "DOR", "ratioOfMeans")

# From the scale of the model to that of the axis. A ratio's axis is logarithmic.
on_axis <- function(measure, x) switch(measure, PLO = plogis(x), IRLN = exp(x), ZCOR = tanh(x), x)

# Estimate and limits of one group's counts, or NULL. The 0.5 in a logit or logarithm would show no cases as a risk.
observed <- function(measure, counts) {
  x <- sum(counts$xi)
  n <- sum(counts$ni)
  if (measure == "PLO" && !is.na(x)) return(c(x / n, qbeta(0.025, x, n - x + 1), qbeta(0.975, x + 1, n - x)))
  if (measure == "IRLN" && x %in% 0) c(0, 0, qgamma(0.975, 1) / sum(counts$ti))
}

# The total on the scale of the model. It is exact for a single group, and if nobody or everybody is a case.
total_of <- function(model, d) {
  exact <- observed(d$measure[1], d)
  if (is.null(exact) || (nrow(d) > 1 && !exact[1] %in% 0:1)) return(c(model$b[1], model$ci.lb, model$ci.ub))
  structure(if (d$measure[1] == "PLO") qlogis(exact) else log(exact), is_exact = TRUE)
}

# With few studies or a zero cell, the choice of model can decide the result.
fragility <- function(model, d) {
  measure <- d$measure[1]
  cells <- switch(d$type[1], dichotomous = with(d, c(ai, n1i - ai, ci, n2i - ci)), rate = c(d$x1i, d$x2i))
  if (measure %in% c("PLO", "IRLN") || nrow(d) < 2 || (nrow(d) >= 5 && !0 %in% cells)) return(NULL)
  has_counts <- !is.null(cells) && !anyNA(cells) && all(d$comparisons == 1 & d$design != "cluster")
  other <- if (has_counts) mantel_haenszel(d) else rma(yi, vi, data = d, method = "FE")
  side <- function(m) (m$ci.lb > 0) - (m$ci.ub < 0)
  if (side(other) == side(model)) return(NULL)
  shown <- on_axis(measure, c(other$b[1], other$ci.lb, other$ci.ub))
  shown <- signif(if (is_ratio(measure)) exp(shown) else shown, 3)
  sprintf("The result depends on the model: a common effect%s gives %s (%s to %s)",
          if (has_counts) " by Mantel-Haenszel" else "", shown[1], shown[2], shown[3])
}

# Where one side has no events at all, it is undefined without 0.5 in the rows that have a zero cell.
mantel_haenszel <- function(d) {
  fit <- function(...) suppressWarnings(
    if (d$type[1] == "rate") rma.mh(measure = "IRR", x1i = x1i, t1i = t1i, x2i = x2i, t2i = t2i, data = d, ...)
    else rma.mh(measure = d$measure[1], ai = ai, n1i = n1i, ci = ci, n2i = n2i, data = d, ...))
  plain <- fit(drop00 = c(TRUE, FALSE))
  if (isTRUE(plain$se > 1e-9)) plain else fit(add = c(0.5, 0.5), to = c("only0", "only0"), drop00 = FALSE)
}

draw <- function(model, total, d, heading, better, notes) {
  measure <- d$measure[1]
  has_null <- !measure %in% c("PLO", "IRLN")
  scale <- c(list(digits = if (measure == "IRLN") 4 else 2), if (is_ratio(measure)) list(atransf = exp))
  label <- switch(measure, PLO = "Proportion", IRLN = "Rate", ZCOR = "Correlation", DOR = "Diagnostic OR", measure)
  if (better != "") label <- paste0(label, " (", better, " is better)")
  columns <- switch(measure, PLO = c("Cases", "n"), IRLN = c("Cases", "Time"), ZCOR = c("r", "n"),
                    DOR = paste0(c("With", "Without"), " condition\npositive/n"),
                    paste0(c("Treatment\n", "Control\n"), switch(measure, MD = , SMD = "mean (SD), n", IRR = "events/time", "events/n")))
  lines <- strwrap(notes, 180)
  if (length(lines) > 10) lines <- c(lines[1:9], "The notes continue in pooled.csv.")
  is_exact <- !is.null(attr(total, "is_exact"))
  if (model$k > 1 && !is_exact)
    lines <- c(sprintf("Heterogeneity: tau\u00b2 = %.4g, I\u00b2 = %.0f%%, Q = %.2f (df = %d, p %s)", model$tau2, model$I2, model$QE,
                       model$k - 1, if (model$QEp < 0.001) "< 0.001" else sprintf("= %.3f", model$QEp)), lines)
  rows <- t(sapply(seq_len(nrow(d)), function(i) {
    c(observed(measure, d[i, ]), on_axis(measure, d$yi[i] + c(0, -1, 1) * qnorm(0.975) * sqrt(d$vi[i])))[1:3]
  }))
  total <- on_axis(measure, total)
  weight <- if (is_exact) prop.table(d[[if (measure == "PLO") "ni" else "ti"]]) * 100 else weights(model)
  # A row with next to no weight does not set the axis. An arrow shows that its interval goes on.
  ticks <- pretty(c(rows[weight >= min(1, 10 / model$k), ], total, if (has_null) 0), 4)
  across <- function(widths) min(ticks) + widths * diff(range(ticks))
  par(mar = c(5 + length(lines), 4.5, 3, 2))
  do.call(forest, c(list(rows[, 1], ci.lb = rows[, 2], ci.ub = rows[, 3], slab = d$label, header = TRUE, main = heading,
                         xlab = label, cex = 0.8, psize = 0.5 + sqrt(weight / max(weight)), refline = if (has_null) 0 else NA,
                         at = ticks, xlim = across(c(-1.9, 1.9)), ylim = c(if (model$k > 1) -1.5 else 0.5, model$k + 3),
                         ilab = cbind(d$counts1, d$counts2, sprintf("%.1f%%", weight)),
                         ilab.xpos = across(c(-0.85, -0.3, 1.15))), scale))
  if (model$k > 1) {
    abline(h = 0)
    do.call(addpoly, c(list(total[1], ci.lb = total[2], ci.ub = total[3], rows = -1, cex = 0.8,
                            mlab = if (is_exact) "Total (exact interval)" else "Random-effects model"), scale))
  }
  text(across(1.15), model$k + 2, "Weight", font = 2, cex = 0.8)
  if (any(d$type != "estimate")) text(across(c(-0.85, -0.3)), model$k + 2, columns, font = 2, cex = 0.8, xpd = TRUE)
  mtext(c(lines, ""), side = 1, line = 3.5 + seq_len(length(lines) + 1), adj = 0, cex = 0.7)
}

# A page that says why nothing is pooled.
without_plot <- function(line, heading) {
  par(mar = c(2, 2, 3, 2))
  plot.new()
  title(heading)
  text(0, 1, paste(strwrap(line$notes, 140), collapse = "\n"), adj = c(0, 1), cex = 0.8)
  line
}

# The studies that report this outcome, but not as this plot has it.
reported_otherwise <- function(d, effects) {
  other <- effects[effects$outcome == d$outcome[1] & !effects$study_id %in% d$study_id, ]
  listed <- function(rows, words, columns)
    if (any(rows)) paste0("Reported ", words, ", and not included: ",
                          joined(paste0(other$study[rows], " (", apply(other[rows, columns, drop = FALSE], 1, joined), ")")))
  same_time <- other$time == d$time[1]
  c(listed(same_time, "in another way", c("measure", "variant")),
    listed(!other$study_id %in% other$study_id[same_time], "at another time", "time"))
}

# What the pooled rows take for granted.
assumptions <- function(d) {
  several <- function(names, words) if (length(distinct(names)) > 1) paste0(words, ": ", joined(distinct(names)))
  c(if (any(d$comparisons > 1))
      sprintf("%d comparisons from %d %s: a study's experiments are taken as independent, and combined",
              sum(d$comparisons), nrow(d), if (nrow(d) == 1) "study" else "studies"),
    if (any(d$score == "change" & !d$study %in% names(CHANGE_SIGN)))
      "Changes are taken as follow-up minus baseline (see CHANGE_SIGN in analysis.R)",
    several(d$treatment, "Pooled as one treatment"), several(d$control, "Pooled as one comparator"),
    if (d$measure[1] == "SMD") several(d$unit, "Check the direction of benefit of each scale"))
}

# The studies whose numbers are not as printed, or need a warning. Older forms lack some of these columns.
conversions <- function(d) {
  named <- function(columns, values, wording) {
    rows <- Reduce(`|`, lapply(d[intersect(columns, names(d))], `%in%`, values), FALSE)
    if (any(rows)) paste0(wording, ": ", joined(d$study[rows]))
  }
  c(paste0(d$study, " is adjusted for: ", d$adjusted_for)[d$adjusted_for != ""],
    named("retracted", "true", "Retracted"), named("critical_risk", "true", "At critical risk of bias"),
    named("sd_from_se", c("treatment", "control", "both"), "SD calculated from a standard error"),
    named(c("sd1i_method", "sd2i_method"), "from_ci_t", "SD calculated from a confidence interval"),
    named("sei_method", "from_ci_normal", "Standard error calculated from a confidence interval"),
    named("yi_method", "from_percent", "Converted from percent"),
    named(c("from_figure1", "from_figure2"), setdiff(c(d$from_figure1, d$from_figure2), c("", NA)), "Read from a figure"))
}

# One plot, and its line of pooled.csv. The estimate is on the scale of the model: for a ratio, its logarithm.
analyse <- function(d, effects, left_out) {
  better <- c(names(which.max(table(d$better[d$better != ""]))), "")[1]
  d[c("pooled", "note", "comparisons", "counts1", "counts2")] <- list(TRUE, "", 1, "", "")
  uncombined <- d
  d <- each_part(parts_of(without_unusable(d), d$study_id), study_rows, better)
  used <- uncombined$study_id %in% d$study_id[d$pooled] & !uncombined$row %in% d$row[!d$pooled]
  notes <- c(if (any(d$pooled)) c(assumptions(d[d$pooled, ]), reported_otherwise(d, effects)),
             left_out_note(left_out, d$outcome[1], d$time[1]),
             paste0(d$label, ": ", d$note)[d$note != ""], conversions(uncombined[used, ]))
  scale <- switch(d$measure[1], RR = , OR = , HR = , IRR = , DOR = , ratioOfMeans = , IRLN = "log", PLO = "logit", ZCOR = "Fisher z", "")
  line <- data.frame(d[1, c("outcome", "time", "measure", "variant")], k = 0, scale, estimate = NA, ci.lb = NA,
                     ci.ub = NA, I2 = NA, notes = joined(notes, "; "))
  d <- d[d$pooled, ]
  heading <- joined(c(line$outcome, setdiff(line$time, "Not specified"), line$variant))
  if (nrow(d) == 0) return(without_plot(line, heading))
  model <- tryCatch(rma(yi, vi, slab = label, data = d, control = list(stepadj = 0.5, maxiter = 1000, threshold = 1e-8)),
                    error = conditionMessage)
  if (is.character(model)) return(without_plot(transform(line, notes = joined(c(model, notes), "; ")), heading))
  total <- total_of(model, d)
  line$notes <- joined(c(fragility(model, d), notes), "; ")
  draw(model, total, d, heading, better, line$notes)
  is_exact <- !is.null(attr(total, "is_exact"))
  line[c("k", "estimate", "ci.lb", "ci.ub", "I2")] <- as.list(c(model$k, total, if (is_exact) 0 else model$I2))
  line
}

path <- c(commandArgs(trailingOnly = TRUE), "effects.csv")[1]
effects <- with_variants(read_effects(path))
plots <- unname(plots_of(effects))

device <- if (capabilities("cairo")) cairo_pdf else pdf
most_studies <- max(sapply(plots, function(d) length(unique(d$study_id))))
device("forest-plots.pdf", width = 11, height = min(100, 5.5 + 0.2 * most_studies), onefile = TRUE)
pooled <- each_part(plots, analyse, effects, read_left_out(path))
invisible(dev.off())
write.csv(pooled, "pooled.csv", row.names = FALSE, na = "")
print(pooled, row.names = FALSE, digits = 4)
