# A random-effects model, with the influence of each study and a cumulative analysis.
#
# Unzip the folder and open analysis.Rproj in RStudio. Adapt this script to your protocol, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")
library(metafor) # once: install.packages("metafor")

# The arms' numbers are read too, so that the page can show which of them was corrected.
arms <- grep("^([acxnrt]|(n|m|sd|x|t)[12])i$", ev_columns("{input}"), value = TRUE)
d <- ev_data("{input}", c("measure", "sm", "scale", arms, "yi", "vi"),
             optional = c("year", "subgroup", "in_total", "sample", "study_label"))
d <- d[!is.na(d$yi), ]
# A study's rows in different subgroups may share participants. Then only one subgroup is taken: choose which.
part <- if ("in_total" %in% names(d)) d$subgroup[1]
if (!is.null(part)) d <- d[d$subgroup == part, ]
# Rows of one sample are correlated, so they are averaged. State your own correlation.
if ("sample" %in% names(d)) {
  averaged <- d$sample %in% d$sample[duplicated(d$sample)]
  d$study[averaged] <- d$study_label[averaged] # without the arm or outcome of any one row
  d <- aggregate(escalc(yi = yi, vi = vi, data = d), cluster = sample, rho = 0.5)
}
natural <- function(x) ev_natural(x, d$scale)

# Choose the model of your analysis, such as method = "DL", or test = "knha" for the Hartung-Knapp interval.
fit <- rma(yi, vi, data = d, method = "REML", slab = make.unique(study, sep = " #"))
diagnostics <- influence(fit)
by_year <- cumul(fit, order = if ("year" %in% names(d)) d$year else seq_len(nrow(d)))

ev_save(
  values = data.frame(
    term = paste(c("Pooled effect", part), collapse = ", "),
    measure = d$measure[1], studies = length(unique(d$study_id)),
    estimate = natural(fit$beta[1]), conf.low = natural(fit$ci.lb), conf.high = natural(fit$ci.ub),
    # For a single proportion, rate or mean, it would only test against 50%, 1 or 0.
    p.value = if (d$sm[1] %in% c("PLO", "PFT", "IRLN", "MN")) NA else fit$pval
  ),
  tables = list(
    "Influence of each study" = data.frame(
      Study = fit$slab, Number = fit$ids, "Studentised residual" = round(diagnostics$inf$rstudent, 2),
      "Cook's distance" = round(diagnostics$inf$cook.d, 3), "Weight (%)" = round(diagnostics$inf$weight, 1),
      Influential = ifelse(diagnostics$is.infl %in% TRUE, "Yes", "No"), check.names = FALSE
    )
  ),
  figures = list(
    "Influence diagnostics" = ev_figure(function() plot(diagnostics), height = 8),
    "Baujat plot" = function() baujat(fit), # both plots number the studies as the table does
    "Cumulative analysis" = ev_figure(
      function() {
        par(mar = c(4, 1, 0, 1))
        forest(by_year, atransf = natural, xlab = d$measure[1], header = TRUE, cex = min(0.8, 70 / nrow(d)))
      },
      height = min(1.8 + nrow(d) / 5, 20)
    )
  )
)
