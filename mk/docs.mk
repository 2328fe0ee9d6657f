# Documents made from the sources, and the proof that they are up to date.
DICTIONARY_SOURCES = $(shell sed -n 's|^.include "\(.*\)"|src/\1|p' src/records/dictionary.def) src/records/names.def src/records/indexes.def
CHECK_FAST_STAGES += dictionary-check
CHECK_STAGES      += check-links

.PHONY: docs dictionary dictionary-check check-links

## make docs            write the documents that are made from the sources
docs: dictionary options

## make dictionary      write docs/dev/data-dictionary.md from the record declarations
dictionary:
	@tools/dictionary $(DICTIONARY_SOURCES) > docs/dev/data-dictionary.md

dictionary-check:
	@tools/dictionary $(DICTIONARY_SOURCES) | cmp -s - docs/dev/data-dictionary.md || \
	    { echo 'docs/dev/data-dictionary.md is out of date: run make dictionary'; exit 1; }

## make check-links     do the links between Markdown files resolve, here and as installed?
check-links:
	@rm -rf $(BUILD)/installed-docs
	@$(MAKE) -s install-docs DOCDIR=$(BUILD)/installed-docs
	@INSTALLED_DOCS=$(BUILD)/installed-docs $(NODE) --test tests/docs/links.test.mjs
