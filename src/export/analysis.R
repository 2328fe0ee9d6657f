# Draws a forest plot for each outcome and time in effects.csv, with a random-effects model (REML).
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

read_effects <- function(path) {
  texts <- c("study", "outcome", "time", "subgroup", "treatment", "control", "type", "study_id",
             "design", "unit", "better", "score", "measure")
  d <- read.csv(path, colClasses = "character", encoding = "UTF-8", na.strings = NULL, check.names = FALSE)
  names(d)[1] <- "study" # it may start with a byte order mark
  if (nrow(d) == 0) stop(path, " has no results. left-out.csv says why.", call. = FALSE)
  d[setdiff(c(texts, "cluster_size", "icc"), names(d))] <- ""
  numbers <- setdiff(names(d), texts)
  d[numbers] <- lapply(d[numbers], type.convert, as.is = TRUE)
  measures <- c(dichotomous = DICHOTOMOUS, continuous = CONTINUOUS, median = "median", rate = "IRR",
                proportion = "PLO", incidence = "IRLN", correlation = "ZCOR", diagnostic = "DOR")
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

# The effect and its variance for one row. A shared control is divided among its comparisons
# (Cochrane Handbook, section 23.3.4).
effect_of <- function(r) {
  k <- r$control_comparisons
  e <- switch(r$type,
    dichotomous = escalc(r$measure, ai = r$ai, n1i = r$n1i, ci = r$ci / k, n2i = r$n2i / k),
    continuous = escalc(r$measure, m1i = r$m1i, sd1i = r$sd1i, n1i = r$n1i,
                        m2i = r$m2i, sd2i = r$sd2i, n2i = r$n2i / k),
    rate = escalc("IRR", x1i = r$x1i, t1i = r$t1i, x2i = r$x2i / k, t2i = r$t2i / k),
    proportion = escalc("PLO", xi = r$xi, ni = r$ni),
    incidence = escalc("IRLN", xi = r$xi, ti = r$ti),
    correlation = escalc("ZCOR", ri = r$ri, ni = r$ni),
    diagnostic = escalc("OR", ai = r$tp, bi = r$fn, ci = r$fp, di = r$tn),
    estimate = r,
    list(yi = NA, vi = NA))
  as.numeric(c(e$yi, e$vi))
}

# Adds yi and vi, a note, and whether the row is pooled.
with_effects <- function(d) {
  effects <- sapply(seq_len(nrow(d)), function(i) tryCatch(effect_of(d[i, ]), error = function(e) c(NA, NA)))
  raw <- d$type != "estimate"
  cluster <- d$design == "cluster" & raw
  d$yi <- effects[1, ]
  d$vi <- effects[2, ] * ifelse(cluster, 1 + (d$cluster_size - 1) * d$icc, 1) # section 23.1.5
  d$note <- ""
  d$note[raw & d$control_comparisons > 1] <- "shared control divided"
  d$note[cluster] <- "cluster trial, variance multiplied by the design effect"
  d$note[!raw & d$design %in% c("cluster", "crossover")] <- "check that the estimate allows for the design"
  reason <- ifelse(is.finite(d$yi) & is.finite(d$vi) & d$vi > 0, "", "no effect size or variance")
  reason[cluster & is.na(d$cluster_size * d$icc)] <- "cluster trial without cluster size or ICC"
  reason[raw & d$design == "crossover"] <- "crossover trial without a paired estimate"
  reason[!raw & d$control_comparisons > 1] <- "estimates that share a control"
  reason[d$type == "median"] <- "medians"
  d$pooled <- reason == ""
  d$note[!d$pooled] <- paste("not pooled:", reason[!d$pooled])
  d
}

# A study counts once: by its whole sample before its subgroups, its estimate before its arms, and its
# final score before its change.
without_repeats <- function(d) {
  for (rows in split(which(d$pooled), d$study_id[d$pooled])) {
    s <- d[rows, ]
    rank <- 4 * (s$subgroup != "") + 2 * (s$type != "estimate") + (s$score == "change")
    again <- rank > min(rank) | duplicated(data.frame(rank, s$subgroup, s$treatment, s$control))
    d$pooled[rows[again]] <- FALSE
    d$note[rows[again]] <- "not pooled: a further result of the same study"
    if (length(unique(s$subgroup[!again])) > 1)
      d$note[rows[!again & s$note == ""]] <- "subgroups taken as independent"
  }
  d
}

joined <- function(parts, by = ", ") paste(unique(parts[parts != ""]), collapse = by)

draw <- function(model, d, heading, notes) {
  measure <- d$measure[1]
  scale <- switch(measure, RR = , OR = , HR = , IRR = , DOR = list(atransf = exp),
                  PLO = list(transf = transf.ilogit, refline = NA), IRLN = list(transf = exp, refline = NA, digits = 4),
                  ZCOR = list(transf = transf.ztor))
  label <- switch(measure, PLO = "Proportion", IRLN = "Rate", ZCOR = "Correlation", DOR = "Diagnostic OR", measure)
  if (joined(d$better) %in% c("lower", "higher")) label <- paste0(label, " (", joined(d$better), " is better)")
  lines <- head(strwrap(notes, 150), 10)
  par(mar = c(5 + length(lines), 2, 3, 2))
  do.call(forest, c(list(model, header = TRUE, main = heading, xlab = label, addfit = model$k > 1), scale))
  mtext(lines, side = 1, line = 3.5 + seq_along(lines), adj = 0, cex = 0.7)
}

# The studies that report this outcome and time only in another unit or as another measure.
reported_otherwise <- function(d, effects) {
  other <- effects[effects$outcome == d$outcome[1] & effects$time == d$time[1] & !effects$study_id %in% d$study_id, ]
  if (nrow(other) == 0) return(NULL)
  how <- apply(other[c("measure", "variant")], 1, joined)
  paste("Reported in another way, and not included:", joined(paste0(other$study, " (", how, ")")))
}

# One plot, and its line of pooled.csv. The estimate is on the scale of the model: for a ratio, its logarithm.
analyse <- function(d, effects, left_out) {
  d <- without_repeats(d)
  several <- d$study %in% d$study[duplicated(d$study)]
  d$label <- ifelse(several, apply(d[c("study", "treatment", "subgroup")], 1, joined), d$study)
  notes <- c(if (all(c("lower", "higher") %in% d$better)) "The directions of benefit differ: align the signs first",
             if (any(d$pooled)) reported_otherwise(d, effects),
             left_out_note(left_out, d$outcome[1], d$time[1]),
             paste0(d$label, ": ", d$note)[d$note != ""])
  scale <- switch(d$measure[1], RR = , OR = , HR = , IRR = , DOR = , IRLN = "log", PLO = "logit", ZCOR = "Fisher z", "")
  line <- data.frame(d[1, c("outcome", "time", "measure", "variant")], k = 0, scale, estimate = NA, ci.lb = NA,
                     ci.ub = NA, I2 = NA, notes = joined(notes, "; "))
  d <- d[d$pooled, ]
  if (nrow(d) == 0) return(line)
  model <- tryCatch(rma(yi, vi, slab = label, data = d, control = list(stepadj = 0.5, maxiter = 1000, threshold = 1e-8)),
                    error = conditionMessage)
  if (is.character(model)) return(transform(line, notes = joined(c(model, notes), "; ")))
  draw(model, d, joined(c(line$outcome, setdiff(line$time, "Not specified"), line$variant)), line$notes)
  line[c("k", "estimate", "ci.lb", "ci.ub", "I2")] <- list(model$k, model$b[1], model$ci.lb, model$ci.ub, model$I2)
  line
}

path <- c(commandArgs(trailingOnly = TRUE), "effects.csv")[1]
effects <- with_effects(read_effects(path))
# Differences need one unit. Standardised ones must not mix changes with final scores (section 10.5.2).
effects$variant <- ifelse(effects$measure %in% c("MD", "IRLN"), effects$unit,
                          ifelse(effects$measure == "SMD" & effects$score == "change", "change", ""))
groups <- split(effects, with(effects, paste(outcome, time, measure, tolower(variant), sep = "\r")))

device <- if (capabilities("cairo")) cairo_pdf else pdf
device("forest-plots.pdf", width = 9, height = min(100, 5 + 0.2 * max(sapply(groups, nrow))), onefile = TRUE)
pooled <- do.call(rbind, unname(lapply(groups, analyse, effects, read_left_out(path))))
invisible(dev.off())
write.csv(pooled, "pooled.csv", row.names = FALSE, na = "")
print(pooled, row.names = FALSE, digits = 4)
