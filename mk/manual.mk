# What is read beside the programs, made from their own tables: manual pages, completion, docs/operating/options.md.
MANUAL  := $(O)/tools/manual
MANUALS  = $(O)/man/evidenced.1 $(O)/man/evidencectl.1 $(O)/man/evidencectl.bash

CHECK_STAGES += manual options-check

.PHONY: manual options options-check

## make manual          the manual pages and the bash completion, in build/<profile>/man
manual: $(MANUALS)

$(MANUAL): $(O)/tools/manual.o $(CTL) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(CTL) $(LIB) $(CTL_LIBS)

$(MANUALS): $(O)/man/%: $(MANUAL)
	@mkdir -p $(@D)
	@$(MANUAL) $* >$@

## make options         write docs/operating/options.md from the tables of options and metrics
options: $(MANUAL)
	@$(MANUAL) options.md >docs/operating/options.md

options-check: $(MANUAL)
	@$(MANUAL) options.md | cmp -s - docs/operating/options.md || { echo 'docs/operating/options.md is out of date: run make options'; exit 1; }

-include $(MANUAL).d
