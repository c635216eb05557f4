// Each function adds the routes of one *_handlers.cpp file.
#pragma once

#include <wallet/api/responses.hpp>

namespace otento::endpoints {

using api::Access;
using api::Input;
using api::Key;
using api::Output;
using api::Request;
using users::User;

void add_admin_routes(api::Routes& routes);
void add_approval_routes(api::Routes& routes);
void add_audit_routes(api::Routes& routes);
void add_balance_audit_routes(api::Routes& routes);
void add_company_routes(api::Routes& routes);
void add_payment_routes(api::Routes& routes);
void add_status_routes(api::Routes& routes);
void add_token_routes(api::Routes& routes);
void add_user_admin_routes(api::Routes& routes);
void add_user_routes(api::Routes& routes);

struct ProposalId : Input {
    std::string id = required("id", "The proposal's ID");
};

}  // namespace otento::endpoints
