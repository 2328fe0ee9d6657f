# Reads effects.csv from standard input. Prints the number of studies, the estimate, and the milliseconds of each
# fit and forest plot after a first one.
suppressMessages(library(metafor))
data <- subset(read.csv("stdin"), outcome == "Pain" & time == "1 year")
draw <- function() {
  fit <- rma(measure = "MD", m1i = m1i, sd1i = sd1i, n1i = n1i, m2i = m2i, sd2i = sd2i, n2i = n2i, data = data)
  svg(tempfile(), height = 2 + fit$k / 4)
  forest(fit)
  dev.off()
  fit
}
fit <- draw()
cat(fit$k, fit$b, replicate(5, 1000 * system.time(draw())[["elapsed"]]))
