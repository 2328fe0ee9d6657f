# A start for any method.
#
# Unzip the folder and open analysis.Rproj in RStudio. Write your analysis below, and choose Source.
# Then drop the folder `output` on the page in evidenced. evidenced.R describes the ev_ functions.
source("evidenced.R")

# Name the columns that you need, as in ev_data("{input}", c("year", "n")), so that only they can outdate your result.
d <- ev_data("{input}")

ev_save(
  values = data.frame(term = "Studies", estimate = length(unique(d$study_id)), digits = 0),
  tables = list(),  # such as list("Estimates by dose" = a_data_frame)
  figures = list()  # such as list("Funnel plot" = function() funnel(fit))
)
