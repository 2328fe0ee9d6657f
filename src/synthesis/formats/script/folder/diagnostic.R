# The bivariate random-effects model of sensitivity and specificity, on the logit scale.
#
# Unzip the folder and open analysis.Rproj in RStudio. Adapt this script to your protocol, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")
library(metafor) # once: install.packages("metafor")

# One model is fitted for each value of this column. Another may suit you: ev_columns("{input}") lists them.
by <- "outcome"

d <- ev_data("{input}", c("tp", "fp", "fn", "tn"), optional = by)
d <- d[complete.cases(d[c("tp", "fp", "fn", "tn")]), ]
groups <- split(d, if (by %in% names(d)) d[[by]] else "all studies")

fit_group <- function(rows) {
  repeated <- unique(rows$study[duplicated(rows$study_id)])
  if (length(repeated) > 0) stop("Choose one result of each study, or another `by`: ", paste(repeated, collapse = ", "))
  long <- data.frame(
    study_id = rows$study_id, part = rep(c("Sensitivity", "Specificity"), each = nrow(rows)),
    right = c(rows$tp, rows$tn), wrong = c(rows$fn, rows$fp)
  )
  # This normal approximation adds 0.5 to every cell, so that a study with a zero can be used. That pulls small and
  # very accurate studies towards 50%: 20 of 20 counts as 97.6%. Cochrane recommends the binomial model, which needs no
  # correction: lme4::glmer(cbind(right, wrong) ~ part - 1 + (part - 1 | study_id), long, family = binomial).
  long <- escalc("PLO", xi = right, mi = wrong, data = long, add = 1 / 2, to = "all")
  rma.mv(yi, vi, mods = ~ part - 1, random = ~ part | study_id, struct = "UN", data = long)
}
is_small <- vapply(groups, nrow, 0) < 3
if (any(is_small)) message("Too few studies to pool: ", paste(names(groups)[is_small], collapse = ", "))
groups <- groups[!is_small]
if (length(groups) == 0) stop("The model needs a group of three studies.")
fits <- lapply(groups, fit_group)

values_of <- function(name, rows, fit) {
  data.frame(
    term = paste0(c("Sensitivity", "Specificity"), ", ", name), estimate = plogis(c(fit$beta)),
    conf.low = plogis(fit$ci.lb), conf.high = plogis(fit$ci.ub),
    studies = nrow(rows), participants = c(sum(rows$tp, rows$fn), sum(rows$tn, rows$fp))
  )
}

# Each study, and the summary point with its 95% confidence region.
draw_roc <- function() {
  par(pty = "s", mar = c(4, 4, 1, 1))
  plot(NA, xlim = 0:1, ylim = 0:1, xlab = "1 - specificity", ylab = "Sensitivity", las = 1)
  colours <- hcl.colors(length(fits), "Dark 3")
  angles <- seq(0, 2 * pi, length.out = 200)
  for (i in seq_along(fits)) {
    with(groups[[i]], points(fp / (fp + tn), tp / (tp + fn), col = colours[i]))
    centre <- c(fits[[i]]$beta)
    region <- plogis(centre + sqrt(qchisq(0.95, 2)) * t(chol(vcov(fits[[i]]))) %*% rbind(cos(angles), sin(angles)))
    lines(1 - region[2, ], region[1, ], col = colours[i])
    points(1 - plogis(centre[2]), plogis(centre[1]), pch = 15, col = colours[i])
  }
  legend("bottomright", names(fits), col = colours, pch = 15, bty = "n")
}

ev_save(
  values = do.call(rbind, unname(Map(values_of, names(fits), groups, fits))),
  figures = list("Sensitivity and specificity" = ev_figure(draw_roc, width = 6, height = 6))
)
