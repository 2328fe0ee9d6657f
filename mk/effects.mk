# Reviewers beside background work at full size: forms of up to 2,000 questions, and a sweep of 10,000 sessions.

CHECK_FULL_STAGES += check-background@release
.PHONY: check-background

check-background: $(O)/tests/command/test_background
	@EVIDENCED_TEST_LARGE=1 EVIDENCED_TEST_TIMEOUT=300 $(RUN) $<
