# The analyses of a SyRF export on standard input, from the file alone. Usage: Rscript syrf.R last|all
# It pairs cohorts by their labels, which the daemon never reads. Writes a CSV with each row and each total.
suppressMessages(library(metafor))
takes_all_times <- commandArgs(TRUE)[1] == "all"
d <- read.csv("stdin", check.names = FALSE, colClasses = c(IsDiseaseModelControl = "character", IsTreatmentControl = "character"))

ranked <- d[order(d$`Is this a reconciliation?` == "True", d$DateTimeDataEntered, decreasing = TRUE), ]
d <- d[d$InvestigatorId == ranked$InvestigatorId[match(d$StudyId, ranked$StudyId)], ]
d$sd <- d$OutcomeError * ifelse(d$ErrorType == "SEM", sqrt(d$NumberOfAnimals), 1)
d$series <- paste(d$StudyId, d$ExperimentId, d$OutcomeId)
d$point <- paste(d$series, d$TimeInMinute, d$`Sex of animals?`)
d$background <- paste(d$`DiseaseModelLabel(s)`, grepl("Aspirin", d$`TreatmentLabel(s)`))
diseased <- grepl("Stroke", d$`DiseaseModelLabel(s)`)
treated <- grepl("Drug", d$`TreatmentLabel(s)`)

pairs_of <- function(first, second, by) merge(d[first, ], d[second, ], by = by, suffixes = c("", ".c"))
comparisons <- list(
  pairs_of(diseased & treated, diseased & !treated, c("point", "background")),
  ": effect of the model" = pairs_of(diseased & !treated, !diseased & !treated, "point"),
  ": healthy animals" = pairs_of(!diseased & treated, !diseased & !treated, "point")
)

# A treated cohort's last time. A control meets its sham at the times of its treated cohorts, or else at their last.
is_last <- function(p) p$TimeInMinute == ave(p$TimeInMinute, paste(p$series, p$CohortId), FUN = max)
if (!takes_all_times) {
  for (at in c(1, 3)) comparisons[[at]] <- comparisons[[at]][is_last(comparisons[[at]]), ]
  model <- comparisons[[2]]
  is_used <- paste(model$point, model$CohortId) %in% paste(comparisons[[1]]$point, comparisons[[1]]$CohortId.c)
  comparisons[[2]] <- model[is_used | (is_last(model) & !ave(is_used, paste(model$series, model$CohortId), FUN = any)), ]
}

# Rows that share a cohort, directly or through other rows, get one number.
samples_of <- function(p) {
  sample <- seq_len(nrow(p))
  repeat {
    before <- sample
    least <- tapply(c(sample, sample), paste(p$StudyId, c(p$CohortId, p$CohortId.c)), min)
    sample <- as.vector(pmin(least[paste(p$StudyId, p$CohortId)], least[paste(p$StudyId, p$CohortId.c)]))
    if (all(sample == before)) return(sample)
  }
}

# A positive effect is a benefit.
lines_of <- function(name, p) {
  p <- escalc("SMD", m1i = OutcomeAverage, sd1i = sd, n1i = NumberOfAnimals,
              m2i = OutcomeAverage.c, sd2i = sd.c, n2i = NumberOfAnimals.c, data = p)
  p$yi <- ifelse(p$GreaterIsWorse == "True", -p$yi, p$yi)
  p$row <- seq_len(nrow(p))
  p$sample <- samples_of(p)
  rows <- data.frame(analysis = name, study = paste(sub(",.*", "", p$Authors), p$Year), yi = p$yi, spread = sqrt(p$vi))
  if (length(unique(p$StudyId)) < 3 || !anyDuplicated(p$StudyId)) return(rows)
  V <- vcalc(vi, cluster = StudyId, subgroup = sample, obs = row, rho = 0.5, data = p)
  fit <- rma.mv(yi, V, random = ~ 1 | StudyId / row, data = p, sparse = TRUE)
  fit <- robust(fit, cluster = StudyId, clubSandwich = TRUE)
  rbind(rows, data.frame(analysis = name, study = "total", yi = fit$b[1], spread = fit$ci.ub - fit$b[1]))
}

lines <- NULL
for (at in seq_along(comparisons)) {
  p <- comparisons[[at]]
  for (outcome in unique(p$`Type of outcome:`))
    lines <- rbind(lines, lines_of(paste0(outcome, names(comparisons)[at]), p[p$`Type of outcome:` == outcome, ]))
}
write.csv(lines, row.names = FALSE)
