// `wall_now`, for the modules that use rpc.
#pragma once

#include "core/wall_clock.hpp"
