# A random-effects network meta-analysis, with a league table and the network.
#
# Unzip the folder and open analysis.Rproj in RStudio. Adapt this script to your protocol, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")
library(netmeta) # once: install.packages("netmeta")

# The arms' numbers are read too, so that the page can show which of them was corrected.
arms <- grep("^(event|n|mean|sd|time)[12]$", ev_columns("{input}"), value = TRUE)
d <- ev_data("{input}", c("treat1", "treat2", arms, "TE", "seTE", "sm", "scale"))
d <- d[!is.na(d$TE), ] # such as two arms without events
measure <- d$sm[1]
natural <- function(x) ev_natural(x, d$scale)

# What the others are compared with. Write its name here, such as "Placebo".
reference <- names(which.max(table(d$treat2)))

fit <- netmeta(TE, seTE, treat1, treat2, study, data = d, sm = sub("Peto ", "", measure), common = FALSE)
treatments <- c(setdiff(fit$trts, reference), reference)
pairs <- t(combn(treatments, 2))
pairs <- pairs[order(pairs[, 2] != reference), , drop = FALSE]

# Below the diagonal, the network's estimate of the column against the row. Above it, the direct estimate of the row
# against the column.
league <- as.matrix(netleague(fit, seq = treatments, digits = 2, bracket = "(", separator = " to ")$random)
league[] <- ifelse(league == ".", "", gsub(" +", " ", sub("( ", "(", league, fixed = TRUE)))
diag(league) <- "\u2013"
dimnames(league) <- list(treatments, treatments)

ev_save(
  values = data.frame(
    term = paste(pairs[, 1], "v", pairs[, 2]), measure = measure, studies = fit$k,
    estimate = natural(fit$TE.random[pairs]), conf.low = natural(fit$lower.random[pairs]),
    conf.high = natural(fit$upper.random[pairs]), p.value = fit$pval.random[pairs]
  ),
  tables = list("League table" = league),
  figures = list(
    "Network of comparisons" = ev_figure(function() {
      labels <- vapply(strwrap(fit$trts, 16, simplify = FALSE), paste, "", collapse = "\n")
      netgraph(fit, labels = labels, plastic = FALSE, thickness = "number.of.studies", scale = 1.25, offset = 0.05,
               col = "#a5c8c3", points = TRUE, cex.points = 3, col.points = "#12857a", bg.points = "#12857a",
               number.of.studies = TRUE, col.number.of.studies = "black", bg.number.of.studies = "white",
               pos.number.of.studies = 0.4)
    }, width = 6, height = 5.5)
  )
)
