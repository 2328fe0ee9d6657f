# What people meet first. The demo needs Node 18 and nothing from npm; its programs are in examples/demo.

NODE ?= node
PORT ?=

DEMO_NODE = command -v $(NODE) >/dev/null || \
    { echo "$(NODE) is missing, version 18 or later. Run: sh deploy/bootstrap" >&2; exit 1; }

DEMO_FLAGS = --no-print-directory $(if $(filter -j%,$(MAKEFLAGS)),,-j $(JOBS)) PROFILE=test WERROR=

CHECK_STAGES += check-demo@test

.PHONY: demo demo-play run check-demo

## make demo            three reviewers, broken connections, a daemon that is killed, and a recount; VERBOSE=1 shows each step
demo:
	@$(DEMO_NODE)
	@echo 'Building evidenced. The first build takes a few minutes.'
	@$(MAKE) $(DEMO_FLAGS) programs $(if $(VERBOSE),,>/dev/null)
	@$(MAKE) $(DEMO_FLAGS) demo-play

# It takes a test build, whose daemon can be told to kill itself at a named place.
demo-play: $(PROGRAMS)
	@$(NODE) examples/demo/demo.mjs $(O) $(BUILD)/demo

## make run             serve a project to try things out with, in the foreground; PORT=8080 unless that is taken
run: $(PROGRAMS) console-if-possible
	@PATH="$(abspath $(O)):$$PATH" exec bin/evidenced-local $(BUILD)/run $(PORT)

## make check-demo      does the demo hold, and would its recount notice if something were lost or doubled?
check-demo: demo-play
	@$(DEMO_NODE)
	@$(NODE) --test examples/demo/recount.test.mjs
