# Analyses for meta_driver: metadat's sets and seeded random ones. A case is a measure and a table of experiments.
# Experiments with the same `row` are combined.

measures <- c("RR", "OR", "RD", "MD", "SMD", "HR", "IRR", "PLO", "IRLN", "ZCOR") # in the order of the C enums
models <- c("REML", "DL", "FE", "MH")

new_case <- function(name, measure, d) {
  d$row <- if (is.null(d[["row"]])) seq_len(nrow(d)) else match(d$row, unique(d$row))
  if (is.null(d[["study"]])) d$study <- paste("Study", d$row)
  list(name = name, measure = measure, d = d[order(d$row), ])
}

published_cases <- function() {
  from <- function(data_sets, measures, ...) {
    columns <- substitute(data.frame(...))
    grid <- expand.grid(set = data_sets, measure = measures, stringsAsFactors = FALSE)
    read <- function(set) na.omit(eval(columns, getExportedValue("metadat", paste0("dat.", set))))
    Map(function(set, measure) new_case(set, measure, read(set)), grid$set, grid$measure)
  }
  tables <- c("anand1999", "egger2001", "graves2010", "hahn2001", "hine1989", "laopaiboon2015", "lau1992", "lee2004",
              "li2007", "linde2005", "nielweise2007")
  estimates <- c("bangertdrowns2004", "konstantopoulos2011", "raudenbush1985")
  c(from(tables, c("RR", "OR", "RD"), e1 = ai, n1 = n1i, e2 = ci, n2 = n2i),
    from("yusuf1985", "OR", e1 = ai, n1 = n1i, e2 = ci, n2 = n2i, subgroup = table),
    from("bcg", c("RR", "OR", "RD"), e1 = tpos, n1 = tpos + tneg, e2 = cpos, n2 = cpos + cneg, subgroup = alloc),
    from(c("normand1999", "gibson2002"), c("MD", "SMD"), m1 = m1i, s1 = sd1i, n1 = n1i, m2 = m2i, s2 = sd2i, n2 = n2i),
    from("curtis1998", "SMD", m1 = m1i, s1 = sd1i, n1 = n1i, m2 = m2i, s2 = sd2i, n2 = n2i, row = paper),
    from(c("hart1999", "nielweise2008"), "IRR", e1 = x1i, t1 = t1i, e2 = x2i, t2 = t2i),
    from(c("hart1999", "nielweise2008"), "IRLN", e1 = x1i, t1 = t1i),
    from(c("debruin2009", "hannum2020", "pritz1997"), "PLO", e1 = xi, n1 = ni),
    from(c("cohen1981", "molloy2014"), "ZCOR", cor = ri, n1 = ni),
    from("crede2010", "ZCOR", cor = ri, n1 = ni, row = studyid),
    from(estimates, "SMD", estimate = yi, se = sqrt(vi)),
    from("assink2016", "SMD", estimate = yi, se = sqrt(vi), row = study),
    from(c("begg1989", "michael2013"), "MD", estimate = yi, se = sqrt(vi)),
    from("hackshaw1998", "OR", estimate = yi, se = sqrt(vi), subgroup = design),
    from("riley2003", "HR", estimate = yi, se = sei, row = study))
}

random_case <- function(seed) {
  set.seed(seed)
  chance <- function(p) runif(1) < p
  measure <- sample(measures, 1, prob = c(2, 2, 2, 1, 1, 1, 1.5, 1, 1, 1))
  k <- sample(c(1, 2, 2, 3, 3, 4, 5, 6, 8, 11, 14), 1)
  n1 <- round(10^runif(k, 0.8, if (chance(0.25)) 6 else 2.3)) # extreme weights
  n2 <- round(n1 * runif(k, 0.6, 2))
  effect <- rnorm(k, rnorm(1, 0, 0.5), sample(c(0, 0, 0.1, 0.5, 1.5), 1))
  observed <- rnorm(k, effect, 2 / sqrt(n1))
  risk <- sample(c(0.005, 0.03, 0.3, 0.5, 0.97), 1) # zero cells of both kinds
  unit <- 10^sample(-3:3, 1)
  design <- if (chance(0.15)) runif(k, 1, 2) else 1
  d <- switch(measure,
    RR = , OR = , RD = ,
    PLO = data.frame(e1 = rbinom(k, n1, plogis(qlogis(risk) + effect)), n1, e2 = rbinom(k, n2, risk), n2) / design,
    IRR = , IRLN = data.frame(e1 = rpois(k, n1 * risk * exp(effect)), t1 = n1, e2 = rpois(k, n2 * risk), t2 = n2),
    MD = , SMD = data.frame(data.frame(m1 = 5 + observed, s1 = runif(k, 0.5, 2), m2 = 5, s2 = runif(k, 0.5, 2)) * unit,
                            n1 = n1 / design, n2 = n2 / design),
    ZCOR = data.frame(cor = tanh(observed / 2), n1),
    HR = data.frame(estimate = observed, se = 2 / sqrt(n1)))
  if (measure != "HR" && chance(0.15)) {
    scale <- ifelse(runif(k) < 0.4, if (measure == "MD") unit else 1, NA)
    d <- cbind(d, estimate = observed * scale, se = 2 / sqrt(n1) * scale)
  }
  if (measure == "SMD") d$sign <- sample(c(1, 1, -1), k, TRUE)
  if (chance(0.02)) d <- d[rep(1, k), ]
  d$row <- if (chance(0.2)) sort(sample(k, k, TRUE)) else seq_len(k)
  if (chance(0.3)) d$subgroup <- sample(c("a", "NA", ""), k, TRUE)[d$row]
  if (chance(0.1)) d$study <- paste("\"); stop('label') # \\ <&>\n\u738b \u0645\u062d\u0645\u062f \U1F600", d$row)
  new_case(paste("seed", seed), measure, d)
}

# Precise studies that nearly agree, and an imprecise outlier: the restricted likelihood has two maxima.
bimodal_cases <- function() {
  lapply(seq(3, 7.75, by = 0.25), function(outlier) {
    new_case(paste("outlier", outlier), "MD", data.frame(estimate = c(0, 0.1, outlier), se = c(0.01, 0.01, 1.2)))
  })
}

json_members <- function(values) {
  encode <- function(x) {
    if (is.character(x)) return(paste0('"', gsub("\n", "\\\\n", gsub('(["\\\\])', "\\\\\\1", x)), '"'))
    ifelse(is.na(x), "null", sprintf("%.17g", as.numeric(x)))
  }
  do.call(paste, c(unname(Map(function(key, x) paste0('"', key, '":', encode(x)), names(values), values)), sep = ","))
}

# One line for each element of `model` and `knha`.
as_json <- function(case, model, knha, ...) {
  settings <- list(measure = match(case$measure, measures) - 1, model = match(model, models) - 1, knha = knha, ...)
  paste0("{", json_members(settings), ',"rows":[', paste0("{", json_members(case$d), "}", collapse = ","), "]}")
}

# The lines that the driver writes for each analysis.
drive <- function(format, json) {
  input <- tempfile()
  writeLines(json, input, useBytes = TRUE)
  lines <- system2(file.path(Sys.getenv("EVIDENCED_BIN"), "tests/analysis/meta_driver"), format, stdin = input, stdout = TRUE)
  outputs <- split(lines[lines != "\f"], cumsum(lines == "\f")[lines != "\f"])
  stopifnot(is.null(attr(lines, "status")), length(outputs) == length(json))
  outputs
}
