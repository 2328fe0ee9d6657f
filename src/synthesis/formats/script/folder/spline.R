# A meta-regression with a restricted cubic spline, for an effect that changes with a number such as the dose.
#
# Unzip the folder and open analysis.Rproj in RStudio. Adapt this script to your protocol, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")
library(metafor) # once: install.packages("metafor")
library(splines)

# The column with the number. ev_columns("{input}") lists them.
moderator <- "year"

d <- ev_data("{input}", c("measure", "scale", "yi", "vi", moderator), optional = c("subgroup", "in_total", "sample"))
d <- d[!is.na(d$yi), ]
# A study's rows in different subgroups may share participants. Then only one subgroup is taken: choose which.
part <- if ("in_total" %in% names(d)) d$subgroup[1]
if (!is.null(part)) d <- d[d$subgroup == part, ]
d$x <- d[[moderator]]
if (anyNA(d$x)) message("Left out for lack of ", moderator, ": ", paste(unique(d$study[is.na(d$x)]), collapse = ", "))
d <- d[!is.na(d$x), ]
if (!is.numeric(d$x) || length(unique(d$x)) < 4) stop("A spline needs four different numbers in ", moderator, ".")
natural <- function(x) ev_natural(x, d$scale)

knots <- unname(quantile(d$x, c(0.1, 0.5, 0.9)))
if (anyDuplicated(knots)) knots <- unname(quantile(unique(d$x), c(0.1, 0.5, 0.9)))
basis <- function(x) ns(x, knots = knots[2], Boundary.knots = knots[-2])[, , drop = FALSE]
model <- function(mods, method) {
  if (!"sample" %in% names(d)) return(rma(d$yi, d$vi, mods = mods, method = method))
  # Rows of one sample are correlated. State your own correlation.
  d$row <- seq_len(nrow(d))
  V <- vcalc(vi, cluster = sample, obs = row, rho = 0.5, data = d)
  rma.mv(yi, V, mods = mods, random = ~ 1 | study_id / row, data = d, method = method)
}
fit <- model(basis(d$x), "REML")
against_line <- anova(model(basis(d$x), "ML"), model(d$x, "ML"))

at_knots <- predict(fit, newmods = basis(knots))
grid <- seq(min(d$x), max(d$x), length.out = 200)
curve <- predict(fit, newmods = basis(grid))

draw_curve <- function() {
  par(mar = c(4, 4, 1, 1))
  plot(d$x, natural(d$yi), type = "n", ylim = natural(range(d$yi, curve$ci.lb, curve$ci.ub)), las = 1,
       log = if (d$scale[1] == "log") "y" else "", xlab = moderator, ylab = d$measure[1])
  polygon(c(grid, rev(grid)), natural(c(curve$ci.lb, rev(curve$ci.ub))), col = "grey90", border = NA)
  lines(grid, natural(curve$pred), lwd = 2)
  points(d$x, natural(d$yi), cex = 0.6 + 2.4 * sqrt(min(d$vi) / d$vi))
}

ev_save(
  values = data.frame(
    term = paste0(c(paste("Effect at", moderator, signif(knots, 4)), "Test of non-linearity"),
                  if (!is.null(part)) paste(",", part)),
    measure = c(rep(d$measure[1], 3), "likelihood ratio statistic"), studies = length(unique(d$study_id)),
    estimate = c(natural(at_knots$pred), against_line$LRT), conf.low = c(natural(at_knots$ci.lb), NA),
    conf.high = c(natural(at_knots$ci.ub), NA), p.value = c(NA, NA, NA, against_line$pval)
  ),
  figures = list("Spline" = draw_curve)
)
