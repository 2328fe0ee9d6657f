# Rscript hint_sets.R trials|small|ecology: metadat's two-arm results, as the table that hint_rates.c reads.
# `small` cuts the trials into analyses of five, as most reviews have few studies.
library(metadat)

analyses <- 0
emit <- function(v1, sd1, n1, v2, sd2, n2, by = 1, study = seq_along(v1)) {
  d <- data.frame(study = match(study, study), v1, sd1, n1, v2, sd2, n2, by)
  d <- d[!is.na(v1 + n1 + v2 + n2) & (identical(sd1, NaN) | !is.na(sd1 + sd2)), ]
  if (identical(commandArgs(TRUE), "small")) d$by <- paste(d$by, ave(d$study, d$by, FUN = function(s) (match(s, unique(s)) - 1) %/% 5))
  for (part in split(d[1:7], d$by)) {
    if (length(unique(part$study)) < 4) next
    analyses <<- analyses + 1
    write.table(cbind(analyses, part), sep = ",", na = "NaN", row.names = FALSE, col.names = FALSE)
  }
}
counts <- function(a, n1, c, n2, ...) emit(a, NaN, n1, c, NaN, n2, ...)

if (identical(commandArgs(TRUE), "ecology")) {
  with(dat.curtis1998, emit(m1i, sd1i, n1i, m2i, sd2i, n2i, study = paper))
  quit()
}
for (d in list(dat.normand1999, dat.gibson2002)) with(d, emit(m1i, sd1i, n1i, m2i, sd2i, n2i))
for (d in list(dat.franchini2012, dat.stowe2010)) with(d, emit(y2, sd2, n2, y1, sd1, n1))
with(dat.dagostino1998, emit(mt, sdt, tnt, mc, sdc, tnc, by = outcome))
with(merge(subset(dat.senn2013, treatment != "placebo"), subset(dat.senn2013, treatment == "placebo"), by = "study"),
     emit(mi.x, sdi.x, ni.x, mi.y, sdi.y, ni.y, study = study))
for (d in list(dat.anand1999, dat.graves2010, dat.hahn2001, dat.hine1989, dat.laopaiboon2015, dat.lau1992, dat.lee2004,
               dat.li2007, dat.linde2005, dat.nielweise2007)) with(d, counts(ai, n1i, ci, n2i))
with(dat.yusuf1985, counts(ai, n1i, ci, n2i, by = table))
with(dat.axfors2021, counts(hcq_arm_event, hcq_arm_total, control_arm_event, control_arm_total))
with(dat.bcg, counts(tpos, tpos + tneg, cpos, cpos + cneg))
with(dat.damico2009, counts(xt, nt, xc, nc))
with(dat.dagostino1998, counts(xt, nt, xc, nc, by = outcome))
with(dat.gibson2002, counts(ai, ai + bi, ci, ci + di))
