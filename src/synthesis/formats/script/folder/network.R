# A random-effects network meta-analysis, with a league table and the network.
#
# Unzip the folder and open analysis.Rproj in RStudio. Adapt this script to your protocol, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")
library(netmeta) # once: install.packages("netmeta")

d <- ev_data("{input}", c("treat1", "treat2", "TE", "seTE", "sm"))
d <- d[!is.na(d$TE), ] # the column `note` of the data says why a comparison has no effect
measure <- d$sm[1]
natural <- if (measure %in% c("RD", "MD", "SMD")) identity else exp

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
diag(league) <- "-"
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
      netgraph(fit, plastic = FALSE, number.of.studies = TRUE, thickness = "number.of.studies", scale = 1.3,
               points = TRUE, cex.points = 4, col = "#a5c8c3", col.points = "#12857a", bg.points = "#12857a",
               offset = 0.05)
    }, width = 6, height = 5.5)
  )
)
