# Documents made from the sources, and the proof that they are up to date.
DICTIONARY_SOURCES = $(shell sed -n 's|^.include "\(.*\)"|src/\1|p' src/records/dictionary.def) src/records/names.def src/records/indexes.def

.PHONY: docs dictionary dictionary-check reference reference-check check-links

## make docs            write the documents that are made from the sources
docs: dictionary reference options

# dictionary: write docs/dev/data-dictionary.md from the record declarations
dictionary:
	@tools/dictionary $(DICTIONARY_SOURCES) > docs/dev/data-dictionary.md

dictionary-check:
	@tools/dictionary $(DICTIONARY_SOURCES) | cmp -s - docs/dev/data-dictionary.md || \
	    { echo 'docs/dev/data-dictionary.md is out of date: run make dictionary'; exit 1; }

REFERENCE_TOOL = $(BUILD)/reference/main.mjs

$(REFERENCE_TOOL): $(wildcard tools/reference/*.ts) $(NPM_PACKAGES)
	@$(ESBUILD) --platform=node --outfile=$@ tools/reference/main.ts

# reference: write the tables of limits, findings, questions and columns in docs/api from their definitions
reference: $(REFERENCE_TOOL)
	@$(NODE) $<

reference-check: $(REFERENCE_TOOL)
	@$(NODE) $< --check

# check-links: do links into the manual resolve, here and as installed, and is it within its size?
check-links:
	@rm -rf $(BUILD)/installed-docs
	@$(MAKE) -s install-docs DOCDIR=$(BUILD)/installed-docs
	@INSTALLED_DOCS=$(BUILD)/installed-docs $(NODE) --test tests/docs/*.test.mjs

# What is read beside the programs, made from their own tables: manual pages, completion, docs/operating/options.md.
MANUAL  := $(O)/tools/manual
MANUALS  = $(O)/man/evidenced.1 $(O)/man/evidencectl.1 $(O)/man/evidencectl.bash

.PHONY: manual options options-check

# manual: the manual pages and the bash completion, in build/<profile>/man
manual: $(MANUALS)

$(MANUAL): $(O)/tools/manual.o $(CTL) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(CTL) $(LIB) $(CTL_LIBS)

$(MANUALS): $(O)/man/%: $(MANUAL)
	@mkdir -p $(@D)
	@$(MANUAL) $* >$@

CHART_OPTIONS      = deploy/helm/evidenced/option-names.txt
PRINT_OPTION_NAMES = sed -n 's/^EVD_[A-Z_]*OPTION([A-Z0-9_]*, "\([^"]*\)".*/\1/p' include/evidenced/base/config.def

# options: write docs/operating/options.md and the chart's list of names from the tables of options and metrics
options: $(MANUAL)
	@$(MANUAL) options.md >docs/operating/options.md
	@$(PRINT_OPTION_NAMES) >$(CHART_OPTIONS)

options-check: $(MANUAL)
	@$(MANUAL) options.md | cmp -s - docs/operating/options.md || { echo 'docs/operating/options.md is out of date: run make options'; exit 1; }
	@$(PRINT_OPTION_NAMES) | cmp -s - $(CHART_OPTIONS) || { echo '$(CHART_OPTIONS) is out of date: run make options'; exit 1; }

# Pages that are run: every command in docs/api/tutorial.md as it stands, against
# a daemon of its own. Needs Node.js 26.

.PHONY: check-tutorial tutorial

# check-tutorial: does every command in docs/api/tutorial.md print what it shows?
check-tutorial: $(PROGRAMS) console
	@$(DEMO_NODE)
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) --test tests/tutorial/page.test.mjs
	@$(NODE) tests/tutorial/run.mjs docs/api/tutorial.md $(O) $(BUILD)/totals/$@@$(PROFILE)

.PHONY: manuscripts

# manuscripts: write the expected manuscripts in tests/fixtures/manuscripts, to be read before they are committed
manuscripts: $(BUILD)/http/compiled $(PROGRAMS)
	@WRITES_EXPECTED=1 NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -f manuscript_kinds $(BUILD)/http

# tutorial: write what the commands print now into docs/api/tutorial.md, to be read before it is committed
tutorial: $(PROGRAMS) console
	@$(DEMO_NODE)
	@$(NODE) tests/tutorial/run.mjs --write docs/api/tutorial.md $(O)

# What people meet first. The demo needs Node.js 26 and nothing from npm; its programs are in examples/demo.

PORT ?=

DEMO_NODE = command -v $(NODE) >/dev/null || \
    { echo "$(NODE) is missing, version 26 or later. Run: sh deploy/bootstrap" >&2; exit 1; }

# The demo, `make run` and `make check` share this build.
QUICK_MAKE  = $(MAKE_COMMAND) -s --no-print-directory -j $(JOBS) $(MAKEOVERRIDES) PROFILE=$(call profile-or,quick) WERROR=
QUICK_BUILD = MAKEFLAGS= $(if $(VERBOSE),,tools/progress 'Building evidenced') $(QUICK_MAKE)

.PHONY: demo demo-play run check-demo

## make demo            three reviewers, broken connections, a daemon that is killed, and a recount; VERBOSE=1 shows each step
demo:
	@$(DEMO_NODE)
	@$(QUICK_BUILD) programs
	@MAKEFLAGS= $(QUICK_MAKE) IS_BUILT=1 demo-play

# It takes a test build, whose daemon can be told to kill itself at a named place.
demo-play: $(PROGRAMS)
	@$(NODE) examples/demo/demo.mjs $(O) $(BUILD)/demo

## make run             serve an example review in the foreground; PORT=8080 unless that is taken
run:
	@$(QUICK_BUILD) programs console-if-possible
	@PATH="$(abspath $(BUILD))/$(call profile-or,quick):$$PATH" exec bin/evidenced-local $(BUILD)/run $(PORT)

# check-demo: does the demo hold, and would its recount notice if something were lost or doubled?
check-demo: demo-play
	@$(DEMO_NODE)
	@$(NODE) --test examples/demo/recount.test.mjs
